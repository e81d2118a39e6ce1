import type { DeleteTopicOptions } from '../../contract/api/topic-api.js'

/** @deprecated Every log has these options. Use `DeleteTopicOptions`. */
export interface OwnDeleteOptions extends DeleteTopicOptions {}
