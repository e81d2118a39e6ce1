/** What Goethe's other packages use of `contract/histogram`. */
export {
  type HistogramRange,
  checkHistogram,
  countByRuns,
} from '../contract/histogram/histogram.js'
