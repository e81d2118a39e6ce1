/** The plugin that stores what projections report of themselves, and lists them. */
import type {
  ProjectionDescription,
  ProjectionReport,
  ReportOptions,
} from '../../../contract/api/projection-api.js'
import type { ReadTopics } from '../../../contract/api/read-api.js'
import { withJson } from '../../../contract/api/result-json.js'
import type { CheckedSelector } from '../../../contract/arguments/position.js'
import type { Plugin } from '../../log-lifecycle.js'
import type { PlainLog } from '../../plain-log.js'
import { erasureOperations } from '../../store/pending-erasure.js'
import { describeProjections } from './projection-list.js'
import { ProjectionReports } from './projection-reports.js'

export class Reports implements Plugin {
  readonly #log: PlainLog
  readonly #reports: ProjectionReports

  constructor(log: PlainLog) {
    const { store, scans, format, clock, lastId } = log.state
    const { access, committer } = log.writing
    this.#log = log
    this.#reports = new ProjectionReports({
      store,
      scans,
      format,
      committer,
      clock,
      readOne: (topic, id) => log.reading.readers.positions.readOne(topic, id),
      onlyReads: () => access.onlyReads,
      operationsToErase: (spans) => erasureOperations(store, spans, lastId()),
    })
  }

  async stop(): Promise<void> {
    await this.#reports.settled()
  }

  async list(): Promise<ProjectionDescription[]> {
    const { access } = this.#log.writing
    access.assertOpen()
    const entries = await this.#reports.all()
    // A log that refuses writes receives no heartbeats.
    const listed = await describeProjections(this.#log.cursorContext, entries, (entry) =>
      access.refusal() === undefined ? this.#reports.isRunning(entry) : undefined,
    )
    return listed.map(withJson)
  }

  async store(
    topics: ReadTopics,
    name: string,
    report: ProjectionReport | null,
    options?: ReportOptions,
  ): Promise<void> {
    await this.#log.writing.access.edit(() => this.#reports.store(topics, name, report, options))
  }

  /** Erases the error messages that may quote events of these topics. */
  eraseMessages(topics: CheckedSelector): Promise<void> {
    return this.#reports.eraseMessages(topics)
  }
}
