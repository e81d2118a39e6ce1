/** What the step from the time of one row to that of the next one says about the repeated hour. */
export const hourNs = 3_600_000_000_000n

/** Rows are written, and meters are read, less than this early or late. */
const delayNsMax = hourNs / 60n

/** Hourly readings are two hours apart at the end of the repeated hour, while its times count as the earlier instants. */
export function isHourlyStep(step: bigint): boolean {
  return [-2n, -1n, 1n, 2n].some((hours) => isShort(step - hours * hourNs))
}

/** Whether a step is too short to begin another pass, as in the log of two workers. Among hourly readings, it begins one. */
export function isJitter(step: bigint, stepBefore: bigint): boolean {
  return step !== 0n && isShort(step) && !isHourlyStep(stepBefore)
}

function isShort(step: bigint): boolean {
  return step < delayNsMax && step > -delayNsMax
}
