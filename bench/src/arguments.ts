import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { parseArgs } from 'node:util'
import { storePath } from './earlier-version'
import type { Scenario } from './scenario'
import type { Suite } from './suite'

const comparingSuites: readonly Suite['name'][] = [
  'embedded',
  'server',
  'earlier',
  'files',
  'large',
  'postgres',
  'removal',
  'workflows',
]

export const usage = (suites: readonly Suite[]) => `Measures Goethe.

  npm run bench -- [suite] [options]

${suites.map(({ name, description }) => `  ${name.padEnd(20)}${description}`).join('\n')}

  --quick             fewer events and rounds, for a first impression
  --only <names>      only these scenarios, separated by commas; * stands for any text; --list shows them
  --rounds <n>        how often each contestant takes its turn (5; with --quick 3; in calls, postgres, removal and workflows 1)
  --directory <path>  where to make the stores (the system's temporary directory)
  --earlier <path>    a built checkout of an earlier version, for the suites ${comparingSuites.join(', ')}
  --cpu-prof          write CPU profiles of the last round to bench/results/profiles
  --list              show the scenarios of the suite
  --help              show this`

export interface Arguments {
  suite: Suite
  help: boolean
  list: boolean
  quick: boolean
  selected: Scenario[]
  rounds: number
  parent: string
  earlier: string | undefined
  cpuProfiles: boolean
}

/**
 * Parses the arguments of the command line. Throws an error with a message for the user if they are
 * invalid.
 */
export function parseArguments(args: string[], suites: readonly Suite[]): Arguments {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      quick: { type: 'boolean', default: false },
      only: { type: 'string' },
      rounds: { type: 'string' },
      directory: { type: 'string', default: tmpdir() },
      earlier: { type: 'string' },
      'cpu-prof': { type: 'boolean', default: false },
      list: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  })
  const { quick, list, help } = values
  if (positionals.length > 1) throw new Error('One suite at a time')
  const suite = positionals.length === 0 ? suites[0]! : named('suite', positionals[0]!, suites)
  const { scenarios } = suite
  const rounds = Number(values.rounds ?? suite.rounds ?? (quick ? 3 : 5))
  if (!Number.isSafeInteger(rounds) || rounds < 1) throw new Error('--rounds must be 1 or more')
  const { earlier } = values
  if (!help && !list && suite.name === 'earlier' && earlier === undefined) {
    throw new Error('The suite earlier needs --earlier')
  }
  if (earlier !== undefined && !comparingSuites.includes(suite.name)) {
    throw new Error(`Only the suites ${comparingSuites.join(', ')} take --earlier`)
  }
  if (earlier !== undefined && !existsSync(storePath(earlier))) {
    throw new Error(
      `--earlier: there is no ${storePath(earlier)}; run npm run build in the checkout`,
    )
  }
  const selected =
    values.only === undefined
      ? scenarios.filter(({ extra }) => !(quick && extra === true))
      : values.only.split(',').flatMap((pattern) => matching(pattern, scenarios))
  return {
    suite,
    help,
    list,
    quick,
    selected,
    rounds,
    parent: values.directory,
    earlier,
    cpuProfiles: values['cpu-prof'],
  }
}

function matching(pattern: string, scenarios: readonly Scenario[]): Scenario[] {
  const expression = new RegExp(`^${pattern.replaceAll(/[^\w*]/g, '\\$&').replaceAll('*', '.*')}$`)
  const found = scenarios.filter(({ name }) => expression.test(name))
  return found.length > 0 ? found : [named('scenario', pattern, scenarios)]
}

function named<T extends { name: string }>(what: string, name: string, all: readonly T[]): T {
  const one = all.find((candidate) => candidate.name === name)
  if (one !== undefined) return one
  const names = all.map((candidate) => candidate.name).join(', ')
  throw new Error(`There is no ${what} ${name}; there are ${names}`)
}
