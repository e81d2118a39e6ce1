import { useEffect, useState } from 'preact/hooks'

/** Tells whether the element that gets `ref` is on the screen. Rows that cost a request wait for that. */
export function useVisibility(): {
  ref: (element: Element | null) => void
  isVisible: boolean
  wasVisible: boolean
} {
  const [element, ref] = useState<Element | null>(null)
  const [state, setState] = useState({ isVisible: false, wasVisible: false })
  useEffect(() => {
    if (element === null) return undefined
    const observer = new IntersectionObserver((entries) => {
      const isVisible = entries.at(-1)!.isIntersecting
      setState(({ wasVisible }) => ({ isVisible, wasVisible: wasVisible || isVisible }))
    })
    observer.observe(element)
    return () => {
      observer.disconnect()
    }
  }, [element])
  return { ref, ...state }
}
