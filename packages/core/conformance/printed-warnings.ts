declare const console: { warn(message: string): void }

/** Returns the codes that a program prints. The program gets a promise of the first text. */
export async function printedBy(
  program: (first: Promise<string>) => Promise<void>,
): Promise<string[]> {
  const codes: string[] = []
  const { warn } = console
  const first = new Promise<string>((resolve) => {
    console.warn = (text) => {
      codes.push(codeOf(text))
      resolve(text)
    }
  })
  await program(first).finally(() => (console.warn = warn))
  return codes
}

export function codeOf(text: string): string {
  return text.slice(text.lastIndexOf('[') + 1, -1)
}
