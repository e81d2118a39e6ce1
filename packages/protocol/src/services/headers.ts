/**
 * Headers of gRPC calls, in addition to `authorization`. Programs ignore headers that they do not
 * know.
 */

/** In the answer of AppendStream: the largest message that the server accepts, in bytes. */
export const messageBytesHeader = 'goethe-message-bytes-max'

/** In the answers of streams: the maximum number of concurrent calls on a connection. */
export const streamsHeader = 'goethe-streams-max'

/**
 * In the answer of Read: the server ends a read when its caller ends the request. In the request of
 * Read: the caller ends its request to stop reading, and leaves it open until then. Cancelling the
 * call instead would reset an HTTP/2 stream, and Node.js closes connections with many resets.
 */
export const endingReadsHeader = 'goethe-ending-reads'

/**
 * In the answer of a Read with `follow` and `refuse_gaps`: the log's last id when the read began. After a reconnect, the
 * client knows from it that a trim of a later event has overtaken the read.
 */
export const lastIdHeader = 'goethe-last-id'

/**
 * In the request of Consume, or of Read with `follow`: the caller wants heartbeats, which are empty messages. In the
 * answer: their interval in milliseconds. Pings of HTTP/2 cannot replace them, because a gateway answers those itself.
 */
export const heartbeatsHeader = 'goethe-heartbeats'
