import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'

/** Buttons that drop down. Escape and a click beside them close the menu. */
export function Menu({
  title,
  children,
}: {
  title: string
  children: ComponentChildren
}): JSX.Element {
  const menu = useRef<HTMLDetailsElement>(null)
  useEffect(() => {
    const details = menu.current!
    const ending = new AbortController()
    const closeOnEscape = ({ key }: KeyboardEvent): void => {
      if (key !== 'Escape' || !details.open) return
      if (details.contains(document.activeElement)) details.querySelector('summary')!.focus()
      details.open = false
    }
    const closeIfBeside = ({ target }: Event): void => {
      if (!details.contains(target as Node)) details.open = false
    }
    document.addEventListener('keydown', closeOnEscape, { signal: ending.signal })
    document.addEventListener('pointerdown', closeIfBeside, { signal: ending.signal })
    return () => ending.abort()
  }, [])
  return (
    <details ref={menu} class="menu">
      <summary>{title}</summary>
      {children}
    </details>
  )
}
