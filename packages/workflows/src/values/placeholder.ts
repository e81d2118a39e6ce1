import { placeholderReadsMax } from '../tuning.js'

/**
 * Stands for a result that a dry run lacks. The function can read any field of it and call it, and so usually gets to
 * its next operation. It looks like an empty list, so that it invents no items.
 */
export function placeholder(onRead?: () => void): unknown {
  let reads = 0
  const proxy: unknown = new Proxy(() => undefined, {
    apply: () => proxy,
    set: () => true,
    get(_target, key) {
      if (key === 'then' || key === 'toJSON') return undefined
      onRead?.()
      if (++reads > placeholderReadsMax) throw new Error('A dry run lacks this result')
      if (key === 'length') return 0
      if (key === Symbol.toPrimitive) return () => '0'
      return key === Symbol.iterator ? () => [].values() : proxy
    },
  })
  return proxy
}

/** No stored value is a function. */
export function isPlaceholder(value: unknown): boolean {
  return typeof value === 'function'
}
