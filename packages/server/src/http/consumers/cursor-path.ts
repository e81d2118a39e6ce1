/** What the routes of a cursor share. */

export const cursorPath = '/topics/:topic/cursors/:consumer'

export interface ConsumerParams {
  topic: string
  consumer: string
}

/** Their section in `/openapi.json`. */
export const tags = ['cursors']
