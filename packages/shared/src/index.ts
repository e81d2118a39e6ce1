export { type ConsolePort, type ConsolePortOptions, openConsolePort } from './console-port.js'
export { openSharedLog } from './open-shared-log.js'
export type { SharedLogOptions } from './options.js'
export type { SharedLog } from './shared-log.js'
