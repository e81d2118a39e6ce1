import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { tempFolder } from '../../../packages/core/tests-support/temp-folder.js'
import { missingNames, publicNames, shownWords } from './public-names.js'

const released = `
  export interface Options { follow?: boolean; secret?: boolean; order?: 'newest' | 'oldest' }
  export interface Unnamed { follow?: boolean }
  export type Code = 'GOETHE_CLOSED' | 'GOETHE_LIMIT'
  export declare class Log { static open(options?: { shared?: boolean }): Log; trim(): void; read(): void }
  export declare function decide(): void
  export declare function assert(): void`

const present = `
  export interface Options { order?: 'oldest' }
  export type Code = 'GOETHE_CLOSED'
  export declare class Log { static open(): Log; read(): void }`

const page = [
  '## decide',
  'We assert no secret. Pass `follow` or `{ order: "newest" }`, and catch `GOETHE_LIMIT`.',
  '```js\nLog.open({ shared: true }).trim().read() // no secret\n```',
].join('\n')

test('a missing export, member, option or value is found if the manual shows it', async () => {
  await using folder = await tempFolder()
  const namesOf = (source: string) => {
    const file = join(folder.path, 'index.d.ts')
    writeFileSync(file, source)
    return publicNames({ goethe: [file] })
  }
  expect(missingNames(namesOf(released), namesOf(present), shownWords([page])).sort()).toEqual([
    'lacks goethe Code.GOETHE_LIMIT',
    'lacks goethe Log.open.shared',
    'lacks goethe Log.trim',
    'lacks goethe Options.follow',
    'lacks goethe Options.order.newest',
    'lacks goethe decide',
  ])
})
