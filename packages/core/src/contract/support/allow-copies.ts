/**
 * Lets Vitest and Jest show an instance of this class in a failed assertion. They copy it with its prototype, assign to
 * the compared properties, and print the copy. So each getter needs a setter, and must work without private members,
 * which a copy lacks. Own properties would do the same, but would cost time for each event of a scan.
 */
export function allowCopies({ prototype }: { prototype: object }): void {
  for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    if (!('get' in member)) continue
    Object.defineProperty(prototype, name, {
      set(this: object, value: unknown) {
        Object.defineProperty(this, name, {
          value,
          writable: true,
          enumerable: true,
          configurable: true,
        })
      },
    })
  }
}
