import { textOfSize } from '@goethe/core/internal/text'

export {
  durationInWords,
  formatCount as countText,
  formatSize as sizeText,
  plural,
  textOfDuration as durationText,
} from '@goethe/core/internal/text'

/** A size without rounding, such as '64 MiB' or '1500 B'. */
export function exactSizeText(bytes: number): string {
  return textOfSize(bytes).replace(/\d$/, '$& B')
}
