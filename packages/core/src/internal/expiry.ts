/** What Goethe's other packages use of `contract/expiry`. */
export { expireTopics } from '../contract/expiry/expire-topics.js'
export { expiredTopics } from '../contract/expiry/expired-topics.js'
export { topicPages } from '../contract/expiry/topic-searches.js'
