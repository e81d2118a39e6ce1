/**
 * Stands for a result that a dry run lacks. The function can read any field of it, call it, and loop over it, and so
 * usually gets to its next operation.
 */
export const placeholder: unknown = new Proxy(() => undefined, {
  apply: () => placeholder,
  set: () => true,
  get(_target, key) {
    if (key === 'then' || key === 'toJSON') return undefined
    if (key === Symbol.toPrimitive) return () => '0'
    return key === Symbol.iterator ? () => [placeholder].values() : placeholder
  },
})
