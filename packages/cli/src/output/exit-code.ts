/** The exit codes of `goethe`. Scripts rely on them. */
export const exitCode = {
  done: 0,
  failed: 1,
  wrongUsage: 2,
  notFound: 3,
  conflict: 4,
  outcomeUnknown: 5,
  interrupted: 130,
  terminated: 143,
} as const

/** Explains the exit codes in --help. */
export const exitCodeTable = `  0    success; also if the reader of the output exits early, as head does
  1    failure, or verify or doctor found a problem
  2    wrong usage: an unknown option or an invalid value
  3    the log, topic, event or consumer does not exist
  4    conflict: the condition of --expect or --unless-… is not met
  5    unknown outcome: the server did not answer in time, or the leader of the cluster changed
  130  stopped by Ctrl-C (143: by SIGTERM); a second Ctrl-C stops at once`
