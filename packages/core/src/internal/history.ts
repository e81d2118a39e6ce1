/** What Goethe's other packages use of `contract/history`. */
export {
  completenessOf,
  incompleteState,
  kindOfRetentions,
  textOfCompleteness,
  trimmedMark,
  unlimitedTopicsOf,
} from '../contract/history/completeness.js'
export {
  type Lineage,
  beforeEdits,
  endPoint,
  eventPoint,
  includes,
  lineageOf,
} from '../contract/history/lineage.js'
export { hasLoss, lossOfMarks, withLoss } from '../contract/history/losses.js'
