/** The default address of a server. */
export const defaultServer = 'goethe://127.0.0.1:1337'
