/**
 * The HTTP/2 of Node.js keeps the `setImmediate` that `node:timers` has when it loads, and sends nothing if that is
 * a fake one. So this module notes the timers at the import, before a test turns fake ones on, and loads HTTP/2 with those.
 */
import { nextTurn } from '@goethe/core/internal/support'
import { warn } from '@goethe/core/internal/warnings'

const timers = process.getBuiltinModule('node:timers')
const timersAtImport = currentTimers()
let isFirstLoad: boolean | undefined

/** Call this before anything else loads HTTP/2. A program that uses no network need not pay for it. */
export function loadHttp2(): void {
  if (isFirstLoad !== undefined) return
  const { moduleLoadList } = process as { moduleLoadList?: string[] }
  isFirstLoad = moduleLoadList?.includes('NativeModule http2') === false
  const current = currentTimers()
  const hasChanged =
    current.setImmediate !== timersAtImport.setImmediate ||
    current.setTimeout !== timersAtImport.setTimeout
  if (hasChanged) Object.assign(timers, timersAtImport)
  try {
    process.getBuiltinModule('node:http2')
  } finally {
    if (hasChanged) Object.assign(timers, current)
  }
}

/** Warns if the timers were already fake at the import. */
export async function checkHttp2Timers(): Promise<void> {
  loadHttp2()
  if (!isFirstLoad) return
  let hasFired = false
  timersAtImport.setImmediate(() => (hasFired = true))
  await nextTurn()
  if (hasFired) return
  warn(
    'GOETHE_FAKE_TIMERS',
    'Node.js has loaded HTTP/2 under fake timers, so calls to a server or a shared directory will hang. ' +
      "Add import 'node:http2' to the file that turns the fake timers on",
  )
}

function currentTimers(): Pick<
  typeof timers,
  `${'set' | 'clear'}${'Timeout' | 'Interval' | 'Immediate'}`
> {
  const { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate } =
    timers
  return { setTimeout, clearTimeout, setInterval, clearInterval, setImmediate, clearImmediate }
}
