const label =
  /^[^\p{L}\d]*(grand |sub)?(totals?|totales?|totaux|totaal|sum|summe|suma|gesamt\p{L}*|итого|合计|合計)(?![\p{L}\d])/iu

/** Whether the first value of a row begins with a word such as `Total`. */
export function isTotalsRow(cells: readonly string[]): boolean {
  return label.test(cells.find((cell) => cell.trim() !== '') ?? '')
}
