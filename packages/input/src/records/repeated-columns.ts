/**
 * The columns of a table that share a name. A row stores them as `Labels` and `Labels_2`. An option that says `Labels`
 * may mean either, so options call the first one `Labels_1`.
 */
import { InputError } from '../input-error.js'
import { shellWord } from '../shell-word.js'

/** A message lists so many names. */
const listedNamesMax = 10

export class RepeatedColumns {
  readonly #choices: ReadonlyMap<string, readonly string[]>
  readonly #place: string

  /** `choices` has the names by which options tell the columns apart. `place` is that of the header. */
  constructor(choices: ReadonlyMap<string, readonly string[]>, place: string) {
    this.#choices = choices
    this.#place = place
  }

  get note(): string {
    const repeats = [...this.#choices.values()].map(([, second, ...more]) =>
      [second, ...more.slice(-1)].map((name) => JSON.stringify(name)).join(' to '),
    )
    const rest = repeats.splice(listedNamesMax).length
    return (
      `${this.#place}, the header, repeats column names, so the repeats get numbers: ${repeats.join(', ')}` +
      `${rest > 0 ? ` and those of ${rest} more` : ''}. If the table has no header, pass --columns NAMES`
    )
  }

  /** Whether this name repeats, and no other column has taken one of its numbers. */
  hasPlainNumbers(name: string): boolean {
    return this.#choices.get(name)?.every((choice, at) => choice === `${name}_${at + 1}`) ?? false
  }

  /** Returns a row with the names that options use. */
  renamed(row: object): Record<string, unknown> {
    return Object.fromEntries(
      Object.entries(row).map(([name, value]) => [this.#choices.get(name)?.[0] ?? name, value]),
    )
  }

  /** Returns the name under which a row stores the column that an option names. */
  storedNameOf(name: string): string {
    return this.#choices.entries().find(([, [first]]) => first === name)?.[0] ?? name
  }

  /** Throws if the path of a field begins with a repeated name. */
  refuseAmbiguous(path: string): void {
    for (const [name, choices] of this.#choices) {
      if (path !== name && !path.startsWith(`${name}.`)) continue
      const words = choices.map((choice) =>
        shellWord(choice + path.slice(name.length)).replaceAll(/\p{Cc}/gu, ' '),
      )
      if (words.length > listedNamesMax) words.splice(2, words.length - 3, '…')
      throw new InputError(
        `${this.#place}, the header, has ${choices.length} columns ${JSON.stringify(name)}, so an option cannot name one of them that way`,
        {
          advice: `Choose from these names, which follow the order of the columns: ${words.join(', ')}`,
          fault: 'options',
          concernsAllRows: true,
        },
      )
    }
  }
}
