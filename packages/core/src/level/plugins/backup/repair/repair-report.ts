/** What a repair has saved, and what it could not. Nothing is lost if `lost` and `unknown` are empty. */
export interface RepairReport {
  /** Number of saved events. */
  events: number
  /** The events that are known to be lost. */
  lost: LostEvents[]
  /** Damaged data whose content is unknown. More may be lost than `lost` lists. */
  unknown: RepairNote[]
  /** The damaged and missing files, whether or not data was lost with them. */
  damage: RepairNote[]
  /** What else is different in the new log. */
  changes: RepairNote[]
}

/** Consecutive events of a topic. */
export interface LostEvents {
  topic: string
  firstSequence: number
  lastSequence: number
}

export interface RepairNote {
  message: string
  /** A path within the damaged directory. */
  file?: string
  topic?: string
}
