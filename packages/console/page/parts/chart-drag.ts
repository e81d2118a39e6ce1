/** Lets a mouse, a pen or a finger choose a period or a time in a chart. uPlot's own dragging knows only a mouse within the plot. */
import type UPlot from 'uplot'

/** Times are UNIX seconds. */
export interface ChartChoices {
  /** Called after a drag. An end is undefined if the drag has reached that edge, so that it leaves nothing out. */
  readonly onRange?: (from: number | undefined, to: number | undefined) => void
  /** Called after a click. */
  readonly onTime?: (time: number) => void
}

/** A shorter movement is a click, and a point this near to an edge counts as that edge. */
const slackPixels = 4

export function listenForDrags(chart: UPlot, choices: { readonly current: ChartChoices }): void {
  const { over } = chart
  let begin: number | undefined
  const xOf = ({ clientX }: PointerEvent): number =>
    Math.min(Math.max(clientX - over.getBoundingClientRect().left, 0), over.clientWidth)
  const select = (left: number, width: number): void =>
    chart.setSelect({ left, width, top: 0, height: over.clientHeight }, false)
  over.addEventListener('pointerdown', (event) => {
    if (event.button !== 0 || !event.isPrimary || choices.current.onRange === undefined) return
    begin = xOf(event)
    over.setPointerCapture(event.pointerId)
  })
  over.addEventListener('pointermove', (event) => {
    if (begin === undefined || !event.isPrimary) return
    select(Math.min(begin, xOf(event)), Math.abs(xOf(event) - begin))
  })
  over.addEventListener('pointerup', (event) => {
    if (begin === undefined || !event.isPrimary) return
    const [left, right] = [Math.min(begin, xOf(event)), Math.max(begin, xOf(event))]
    if (right - left < slackPixels) return choices.current.onTime?.(chart.posToVal(begin, 'x'))
    choices.current.onRange?.(
      left < slackPixels ? undefined : chart.posToVal(left, 'x'),
      right > over.clientWidth - slackPixels ? undefined : chart.posToVal(right, 'x'),
    )
  })
  for (const name of ['pointerup', 'pointercancel'])
    over.addEventListener(name, () => {
      begin = undefined
      select(0, 0)
    })
}
