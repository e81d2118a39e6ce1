import { styleText } from 'node:util'

type Style = 'bold' | 'dim' | 'cyan' | 'green' | 'red' | 'yellow'

/** Functions that colour text, or leave it unchanged if the stream has no colours. */
export interface Colors extends Readonly<Record<Style, (text: string) => string>> {
  readonly isColorSupported: boolean
}

export function createColors(isColorSupported: boolean): Colors {
  // The caller decides for each stream. `styleText` would ask standard output.
  const options = { validateStream: false }
  const styled = (style: Style) => (text: string) =>
    isColorSupported ? styleText(style, text, options) : text
  return {
    isColorSupported,
    bold: styled('bold'),
    dim: styled('dim'),
    cyan: styled('cyan'),
    green: styled('green'),
    red: styled('red'),
    yellow: styled('yellow'),
  }
}
