import type { ServedLog } from './served-log.js'

/** Returns the log with bound methods, so that it can be the prototype of an object that replaces some of them. */
export function boundLog(log: ServedLog): ServedLog {
  return new Proxy(log, {
    get(target, name): unknown {
      const value: unknown = Reflect.get(target, name)
      return typeof value === 'function' ? value.bind(target) : value
    },
  })
}
