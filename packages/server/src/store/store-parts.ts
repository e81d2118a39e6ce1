import type { Clock } from '@goethe/core'
import type { Config } from '../config/config.js'
import type { Admission } from '../limits/admission.js'
import type { Logger } from '../observe/log-writer.js'
import type { Metrics } from '../observe/metrics.js'
import type { StepStack } from '../step-stack.js'

/** What a server gives to the function that opens its `LogStore`. */
export interface StoreParts {
  readonly config: Config
  readonly clock: Clock
  readonly logger: Logger
  /** The store reports its commits here, and adds its own gauges. */
  readonly metrics: Metrics
  readonly admission: Admission
  /** The server reverts these steps after it has closed the store, or if the store fails to open. */
  readonly steps: Pick<StepStack, 'done'>
}
