/** What Goethe's other packages use of `contract/batches`. */
export { runBatches } from '../contract/batches/run-batches.js'
