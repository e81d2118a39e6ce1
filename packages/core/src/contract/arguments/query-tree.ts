/**
 * The items of a large query as a tree of their tags. An event follows only the branches of its own tags, so the
 * other items cost nothing.
 */

/** An item of a query: an event matches if it has one of the types and all of the tags. */
interface Item {
  readonly types: readonly { readonly text: string }[] | undefined
  readonly tags: readonly { readonly text: string }[]
}

/** The items whose tags begin with those on the way to this node. */
interface Node {
  /** Which types match if an item has no further tag. */
  types: Set<string> | 'any' | undefined
  byTag: Map<string, Node> | undefined
}

export class QueryTree {
  readonly #root: Node = { types: undefined, byTag: undefined }

  constructor(items: readonly Item[]) {
    for (const { types, tags } of items) {
      let node = this.#root
      // In one order, items with the same tags share their nodes.
      for (const tag of tags.map(({ text }) => text).sort()) {
        const byTag = (node.byTag ??= new Map<string, Node>())
        node = byTag.getOrInsert(tag, { types: undefined, byTag: undefined })
      }
      if (types === undefined) node.types = 'any'
      else if (node.types !== 'any') {
        node.types ??= new Set()
        for (const { text } of types) node.types.add(text)
      }
    }
  }

  matches(type: string | undefined, tags: readonly string[]): boolean {
    return hasMatch(this.#root, type, tags)
  }
}

function hasMatch(
  { types, byTag }: Node,
  type: string | undefined,
  tags: readonly string[],
): boolean {
  if (types === 'any' || (type !== undefined && types?.has(type) === true)) return true
  if (byTag === undefined) return false
  for (let at = 0; at < tags.length; at++) {
    const node = byTag.get(tags[at]!)
    // Hashes of tags may repeat, and each repetition would double the walk.
    if (node === undefined || tags.indexOf(tags[at]!) < at) continue
    if (hasMatch(node, type, tags)) return true
  }
  return false
}
