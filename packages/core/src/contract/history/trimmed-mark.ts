/**
 * `removals` of a history ends with this if the call names its topics, and one of them lacks its first event. So `decide`
 * and `fold` learn without a further call that a topic has lost all its events.
 */
export const trimmedMark = '.trimmed'
