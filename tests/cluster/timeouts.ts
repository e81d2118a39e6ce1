/**
 * Flags for the members of a test. By default members suspect each other after two seconds, and a busy
 * machine can pause a process for that long.
 */

/** For a test in which no follower hangs or is killed. A handover then has time too. */
export const patientLeader = ['--cluster-replica-timeout-ms', '1m']

/** For a test in which no member hangs or is killed. */
export const patientMembers = [...patientLeader, '--cluster-election-timeout-ms', '1m']
