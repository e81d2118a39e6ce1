import { useEffect, useState } from 'preact/hooks'

/** What a list says if it holds new rows back. */
export const heldBackText = 'New rows wait while a row is open, selected or scrolled to.'

/** Tells whether the user is reading the table in the element that gets `ref`. New rows must then not push others away. */
export function useReading(): { ref: (element: Element | null) => void; isReading: boolean } {
  const [element, ref] = useState<Element | null>(null)
  const [isReading, setIsReading] = useState(false)
  useEffect(() => {
    if (element === null) return undefined
    const update = (): void => setIsReading(isBeingRead(element.querySelector('tbody')))
    const ending = new AbortController()
    for (const name of ['scroll', 'selectionchange'])
      document.addEventListener(name, update, { signal: ending.signal })
    const observer = new MutationObserver(update)
    observer.observe(element, { childList: true, subtree: true })
    update()
    return () => {
      ending.abort()
      observer.disconnect()
    }
  }, [element])
  return { ref, isReading }
}

function isBeingRead(rows: Element | null): boolean {
  if (rows === null) return false
  const selection = getSelection()
  return (
    rows.querySelector('[aria-expanded=true]') !== null ||
    (selection?.type === 'Range' && selection.containsNode(rows, true)) ||
    rows.getBoundingClientRect().top < 0
  )
}
