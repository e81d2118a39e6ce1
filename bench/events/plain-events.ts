import type { RatioGoal } from '../src/scenario'

/** The contestants of the scenarios that compare plain events with tagged ones. */
export const plain = 'Goethe, plain events'
export const plainAmongTagged = 'Goethe, plain events in a log with tags'
export const tagged = 'Goethe, tagged events'

/** Plain events must cost nothing for the tags of others. */
export const plainGoals: RatioGoal[] = [{ ours: plainAmongTagged, theirs: plain, atLeast: 0.97 }]
