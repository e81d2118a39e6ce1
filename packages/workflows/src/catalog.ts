import { ArgumentError } from '@goethe/core'
import { checkNumber, checkOptions, describeValue } from '@goethe/core/internal/arguments'
import { checkFunction, checkId, checkTags } from './checks.js'
import { started } from './journal/changes.js'
import { type Draft, type RunData, format as highestFormat } from './journal/stored-form.js'
import { storableValue } from './values/value.js'
import type { Definitions, Workflow } from './workflows-api.js'

export interface Definition {
  readonly name: string
  readonly version: number
  readonly run: Workflow
}

/** The workflows that this process has. */
export class Catalog {
  readonly #byName = new Map<string, Definition>()

  constructor(definitions: Definitions) {
    if (typeof definitions !== 'object' || definitions === null) {
      throw new ArgumentError(
        `The workflows must be an object of functions, such as { fulfil }; got ${describeValue(definitions)}`,
      )
    }
    for (const [name, given] of Object.entries(definitions)) {
      const versioned =
        typeof given === 'object' && given !== null ? given : { version: 1, run: given }
      checkOptions(versioned, ['version', 'run'])
      checkFunction(`The workflow '${name}'`, versioned.run)
      const version = checkNumber('version', versioned.version, { default: 1, min: 1 })
      this.#byName.set(name, { name, version, run: versioned.run })
    }
  }

  get names(): string[] {
    return [...this.#byName.keys()]
  }

  /** The definition that can execute a run, or else what this release lacks for it. */
  definitionOf({
    workflow,
    version,
    format,
  }: Pick<RunData['Started'], 'workflow' | 'version' | 'format'>): Definition | { lacks: string } {
    if (format > highestFormat) return { lacks: `format ${format} of the journal` }
    const definition = this.#byName.get(workflow)
    if (definition !== undefined && version <= definition.version) return definition
    return { lacks: `version ${version} of the workflow '${workflow}'` }
  }

  hasFunction(value: unknown): boolean {
    return [...this.#byName.values()].some(({ run }) => run === value)
  }

  /** Finds a workflow by its name or its function. Throws ArgumentError if there is none. */
  find(workflow: unknown): Definition {
    const found = [...this.#byName.values()].find(
      ({ name, run }) => name === workflow || run === workflow,
    )
    if (found !== undefined) return found
    const given =
      typeof workflow === 'function' ? `the function '${workflow.name}'` : describeValue(workflow)
    throw new ArgumentError(`The workflow must be one of ${this.names.join(', ')}; got ${given}`)
  }

  /** Returns the first event of a run. Throws ArgumentError for wrong arguments. */
  startOf(
    workflow: unknown,
    id: string,
    input: unknown,
    origin: Pick<RunData['Started'], 'tags'> & Partial<RunData['Started']>,
    inherited?: readonly string[],
  ): Draft {
    const { name, version } = this.find(workflow)
    checkId(id)
    checkTags(origin.tags)
    const checked = storableValue(`The input of '${name}'`, input)
    return started(id, { workflow: name, version, input: checked, ...origin }, inherited)
  }
}
