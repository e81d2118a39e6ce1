/** Stores what projections report; see projections.sql. */
import {
  type ProjectionReport,
  type ReadTopics,
  type ReportOptions,
  unlessAborted,
} from '@goethe/core/internal/api'
import {
  type CheckedReport,
  type CheckedTopics,
  checkInstance,
  checkReport,
} from '@goethe/core/internal/arguments'
import { lowerVersionMs, projectionSilenceMs, projectionsMax } from '@goethe/core/internal/basics'
import {
  ReportTurns,
  goneMessage,
  listedTopics,
  tooManyProjections,
} from '@goethe/core/internal/reports'
import type { LogContext } from '../context.js'
import { textOfId } from '../database/ids.js'
import { searchOf } from '../database/search.js'
import type { ReportColumns } from '../operations/reports.js'

export class ProjectionReports {
  readonly #context: LogContext
  readonly #turns = new ReportTurns()

  constructor(context: LogContext) {
    this.#context = context
  }

  async store(
    topics: ReadTopics,
    name: string,
    report: ProjectionReport | null,
    options: ReportOptions | undefined,
  ): Promise<void> {
    const { selector, checked: given } = checkReport(topics, name, report, options)
    const checked = given && { ...given, instance: checkInstance(given.instance) }
    const names = JSON.stringify({ name, topics: listedTopics(selector) })
    const signal = options?.signal
    // The reports of a projection keep their order, also if a caller no longer waits for one.
    const stored = this.#context.lifecycle.finish(() =>
      this.#turns.run(names, signal, () => this.#send(names, selector, checked)),
    )
    await (signal === undefined ? stored : unlessAborted(stored, signal))
  }

  async #send(names: string, selector: CheckedTopics, report: CheckedReport | null): Promise<void> {
    const { database } = this.#context
    const key = await digestOf(names)
    if (report === null) return await database.change('remove_projection', { key })
    const { instance } = report
    // Texts of the caller travel as JSON, because PostgreSQL refuses some characters.
    const heartbeat = instance && {
      key,
      instance: JSON.stringify(instance.id),
      isRunning: instance.isRunning,
      silenceMs: projectionSilenceMs,
    }
    if (heartbeat && instance.isHeartbeat)
      return await database.change('note_projection_instance', heartbeat)
    const isStored = await database.change('report_projection', {
      report: { key, names, ...columnsOf(selector, report) },
      countMax: projectionsMax,
      lowerVersionMs,
      goneMessage: JSON.stringify(goneMessage),
      ...heartbeat,
    })
    if (!isStored) throw tooManyProjections()
  }
}

export async function digestOf(text: string): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))
  return new Uint8Array(digest).toBase64()
}

function columnsOf(
  selector: CheckedTopics,
  { version, lastId, state, match, error }: CheckedReport,
): ReportColumns {
  const event = error?.event && { ...error.event, id: textOfId(error.event.id) }
  return {
    search: searchOf(selector, match, match !== undefined),
    version,
    last_id: lastId === undefined ? undefined : textOfId(lastId),
    state,
    error: error && { attempts: error.attempts, event },
    message: error && JSON.stringify(error.message),
  }
}
