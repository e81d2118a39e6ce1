/** The result of one check, as `goethe doctor` and the console show it. */
export interface Finding {
  /** What was checked: 'schema', 'free space'. */
  what: string
  state: 'good' | 'warning' | 'bad'
  /** The result, as a sentence. */
  message: string
  /** What the user should do about it. */
  advice?: string
}

export function good(what: string, message: string): Finding {
  return { what, state: 'good', message }
}

export function warning(what: string, message: string, advice: string): Finding {
  return { what, state: 'warning', message, advice }
}

export function bad(what: string, message: string, advice: string): Finding {
  return { what, state: 'bad', message, advice }
}
