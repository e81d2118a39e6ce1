/**
 * A browser drops the keyboard's focus when its control is removed or disabled, as after a dialog or on another page of
 * a list. The user would then have to begin again at the top.
 */

interface Focus {
  readonly control: HTMLElement
  readonly name: string
  /** The innermost first. */
  readonly ancestors: readonly HTMLElement[]
}

/**
 * Gives a dropped focus back to its control, or to the one that replaces it. Until there is one, the nearest remaining
 * ancestor has the focus.
 */
export function keepFocus(): void {
  let last: Focus | undefined
  let standIn: HTMLElement | undefined
  document.addEventListener('focusin', ({ target }) => {
    const control = target as HTMLElement
    if (control === standIn || control.closest('dialog')) return
    standIn?.removeAttribute('tabindex')
    last = { control, name: nameOf(control), ancestors: ancestorsOf(control) }
  })
  document.addEventListener('pointerdown', ({ target }) => {
    const element = target as Element
    if (!element.closest('dialog') && !last?.control.contains(element)) last = undefined
  })
  new MutationObserver(() => {
    const { activeElement: active, body } = document
    const isDropped = active === body || active === standIn || active?.matches(':disabled')
    if (!last || !isDropped || !document.hasFocus() || body.querySelector('dialog')) return
    const container = last.ancestors.find(({ isConnected }) => isConnected) ?? body
    const control = successorOf(last, container)
    if (control) return control.focus({ preventScroll: true })
    standIn = container.querySelector('main') ?? container
    standIn.tabIndex = -1
    standIn.focus({ preventScroll: true })
  }).observe(document.body, { childList: true, subtree: true, attributeFilter: ['disabled'] })
}

/** Finds the control, or its replacement. If several have its name, they belong to other rows, and none is chosen. */
function successorOf({ control, name }: Focus, container: HTMLElement): HTMLElement | undefined {
  const namesakes = control.isConnected
    ? [control]
    : [...container.querySelectorAll<HTMLElement>(control.localName)].filter(
        (other) => nameOf(other) === name,
      )
  return namesakes.length === 1 && !namesakes[0]!.matches(':disabled') ? namesakes[0] : undefined
}

function nameOf(control: HTMLElement): string {
  return control.ariaLabel ?? control.getAttribute('name') ?? control.textContent
}

function ancestorsOf({ parentElement: parent }: HTMLElement): HTMLElement[] {
  return parent === null ? [] : [parent, ...ancestorsOf(parent)]
}
