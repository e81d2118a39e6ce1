/** True in `npm test -- --all`. Other runs take samples of the variants, seeds and earlier releases. */
export const runsAll: boolean = process.env['GOETHE_TEST_ALL'] === 'true'

/** Returns further rows of a table, which only `npm test -- --all` runs. */
export function onlyInAll<const Row>(...rows: Row[]): Row[] {
  return runsAll ? rows : []
}
