/**
 * Like `items.map`, for arrays that hot code passes on. V8 gives the result of `map` another inner kind once it has
 * optimized the caller, and must then compile every function again that has seen such an array.
 */
export function mapped<Item, Result>(
  items: readonly Item[],
  convert: (item: Item, index: number) => Result,
): Result[] {
  const results = new Array<Result>(items.length)
  for (let index = 0; index < items.length; index++) results[index] = convert(items[index]!, index)
  return results
}
