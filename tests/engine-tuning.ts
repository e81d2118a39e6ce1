/** The sizes and delays of the engine on abstract-level, for the rigs that make them small. */
import * as append from '../packages/core/src/level/append/tuning.js'
import * as cursor from '../packages/core/src/level/cursor/tuning.js'
import * as format from '../packages/core/src/level/format/tuning.js'
import * as labels from '../packages/core/src/level/labels/tuning.js'
import * as consumer from '../packages/core/src/level/plugins/consumer/tuning.js'
import * as merges from '../packages/core/src/level/plugins/merges/tuning.js'
import * as removal from '../packages/core/src/level/plugins/removal/tuning.js'
import * as schedule from '../packages/core/src/level/plugins/schedule/tuning.js'
import * as plugins from '../packages/core/src/level/plugins/tuning.js'
import * as read from '../packages/core/src/level/read/tuning.js'
import * as state from '../packages/core/src/level/state/tuning.js'
import * as store from '../packages/core/src/level/store/tuning.js'
import * as times from '../packages/core/src/level/times/tuning.js'

const modules = [
  append,
  cursor,
  format,
  labels,
  consumer,
  merges,
  removal,
  schedule,
  plugins,
  read,
  state,
  store,
  times,
]

export const currentTuning = () => ({
  ...append,
  ...cursor,
  ...format,
  ...labels,
  ...consumer,
  ...merges,
  ...removal,
  ...schedule,
  ...plugins,
  ...read,
  ...state,
  ...store,
  ...times,
})

/** The values that the product uses. */
export const usualTuning = currentTuning()

/** Changes these values for all logs in this process. Only a bundle of `bundleSources` can do that. */
export function setTuning(changes: Partial<Record<keyof typeof usualTuning, number>>): void {
  for (const module of modules as unknown as { setLimits(all: object): void }[])
    module.setLimits({ ...module, ...changes })
}
