import type { JSX } from 'preact'
import { useState } from 'preact/hooks'

const shownMs = 1500

export function CopyButton({ text, label }: { text: string; label: string }): JSX.Element {
  const [isCopied, setIsCopied] = useState(false)
  const copy = (): void => {
    void copyText(text).then(() => {
      setIsCopied(true)
      setTimeout(() => {
        setIsCopied(false)
      }, shownMs)
    })
  }
  return (
    <button type="button" onClick={copy}>
      {isCopied ? 'Copied' : label}
    </button>
  )
}

/** Browsers offer the clipboard only to pages that came over HTTPS or from this machine. */
async function copyText(text: string): Promise<void> {
  if (isSecureContext) return navigator.clipboard.writeText(text)
  const button = document.activeElement as HTMLElement | null
  const area = document.createElement('textarea')
  area.value = text
  document.body.append(area)
  area.select()
  document.execCommand('copy')
  area.remove()
  button?.focus()
}
