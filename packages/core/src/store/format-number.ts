/**
 * The format of a store tells earlier programs what they would misread, so that they refuse the log. It is
 * 1, plus a number for each of these:
 *
 * | plus | what the log has                                                     |
 * | ---- | -------------------------------------------------------------------- |
 * | 1    | events with a type, tags or metadata, or cursors over several topics |
 * | 2    | large values in segments                                             |
 * | 4    | merged blocks                                                        |
 *
 * The first write that needs another format changes it in the same batch. For a database with segments,
 * opening the log does.
 */
export const attributesStep = 1
export const segmentsStep = 2
export const mergedStep = 4

export const formatMin = 1
export const formatMax = formatMin + attributesStep + segmentsStep + mergedStep

/** The highest format of a log that several machines share: each has its own segments, if any. */
export const sharedFormatMax = formatMax - segmentsStep

/** True if a log of this format has what a step stands for. */
export function has(format: number, step: number): boolean {
  return ((format - formatMin) & step) !== 0
}
