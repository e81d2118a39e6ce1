/**
 * The HTTP/2 of Node.js keeps the `setImmediate` that `node:timers` has when it loads, and sends nothing if that is
 * a fake one. So it loads with this module, before a test turns fake timers on, although grpc-js loads later.
 */
import { nextTurn, warn } from '@goethe/core/internal'

const { moduleLoadList } = process as { moduleLoadList?: string[] }
const isFirstLoad = moduleLoadList?.includes('NativeModule http2') === false
const { setImmediate: deferAtLoad } = process.getBuiltinModule('node:timers')
process.getBuiltinModule('node:http2')

/** Warns if the timers were already fake when this module loaded HTTP/2. */
export async function checkHttp2Timers(): Promise<void> {
  if (!isFirstLoad) return
  let hasFired = false
  deferAtLoad(() => (hasFired = true))
  await nextTurn()
  if (hasFired) return
  warn(
    'GOETHE_FAKE_TIMERS',
    'Node.js has loaded HTTP/2 under fake timers, so calls to a server or a shared directory will hang. ' +
      "Add import 'node:http2' to the file that turns the fake timers on",
  )
}
