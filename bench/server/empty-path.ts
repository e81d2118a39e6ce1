/** The path of the unary method of the empty service. */
export const emptyPath = '/bench.Empty/Call'
/** The path of its stream, which sends each message back. */
export const echoPath = '/bench.Empty/Echo'
