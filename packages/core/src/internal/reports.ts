/** What Goethe's other packages use of `contract/reports`. */
export {
  byNameAndTopics,
  goneMessage,
  listedTopics,
  reportConsumer,
  tooManyProjections,
} from '../contract/reports/report-rules.js'
export { ReportTurns } from '../contract/reports/report-turns.js'
export { reportedQuery } from '../contract/reports/reported-query.js'
