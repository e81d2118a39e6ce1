export {
  formatCount as countText,
  formatSize as sizeText,
  plural,
  textOfDuration as durationText,
} from '@goethe/core/internal'
