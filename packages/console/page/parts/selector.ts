export interface Selector {
  readonly topic?: string | undefined
  /** Instead of a topic. Without both, the selector has all topics. */
  readonly prefix?: string | undefined
}
