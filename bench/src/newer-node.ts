const script = new URL('../../scripts/programs/other-node.mjs', import.meta.url)

/** Resolves with the program of Node.js 24 or later. On an older one, it fetches the version that the tests use. */
export async function newerNode(): Promise<string> {
  if (Number.parseInt(process.versions.node) >= 24) return process.execPath
  const { otherNode } = (await import(script.href)) as { otherNode(): Promise<string> }
  return otherNode()
}
