import type { Operation } from '../format/changes.js'

type Entry = readonly [key: Uint8Array, value: Uint8Array]

/** An operation, and whether the store has its key. */
export type Difference = Operation & { readonly replaces: boolean }

/** Yields the operations that turn the stored entries into the wanted ones. The keys of both ascend. */
export async function* differences(
  stored: AsyncIterable<readonly Entry[]>,
  wanted: AsyncIterable<readonly Operation[]>,
): AsyncGenerator<Difference[], void, undefined> {
  const pages = stored[Symbol.asyncIterator]()
  let page: readonly Entry[] | undefined = []
  let at = 0
  const nextPage = async (): Promise<void> => {
    do page = (await pages.next()).value as readonly Entry[] | undefined
    while (page?.length === 0)
    at = 0
  }
  try {
    await nextPage()
    for await (const part of wanted) {
      const found: Difference[] = []
      for (const operation of part) {
        if (operation.type !== 'put') continue
        let old: Uint8Array | undefined
        while (page !== undefined && old === undefined) {
          const [key, value] = page[at]!
          const order = Buffer.compare(key, operation.key)
          if (order > 0) break
          if (order === 0) old = value
          else found.push({ type: 'del', key, replaces: true })
          if (++at === page.length) await nextPage()
        }
        const { type, key, value } = operation
        if (old === undefined || Buffer.compare(old, value) !== 0)
          found.push({ type, key, value, replaces: old !== undefined })
      }
      yield found
    }
    for (; page !== undefined; await nextPage())
      yield page.slice(at).map(([key]) => ({ type: 'del', key, replaces: true }))
  } finally {
    await pages.return?.()
  }
}
