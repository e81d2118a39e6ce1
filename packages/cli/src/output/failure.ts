/** Turns any error into the lines, the advice and the exit code with which a command ends. */
import type { ConnectFailure, ConnectFailureReason } from '@goethe/client'
import { ArgumentError, type GoetheErrorCode, isGoetheError } from '@goethe/core'
import { InputError, type InputFault, RefusedRowError } from '@goethe/input'
import { CommanderError } from 'commander'
import { endingOf } from '../ending.js'
import { exitCode } from './exit-code.js'
import { Failure } from './failure-class.js'
import { withoutPasswords } from './passwords.js'
import { escapeControls } from './payload.js'

export { Failure }

/**
 * Returns the lines that explain an error to the user, with advice. Returns none if the error only
 * ends the command early.
 */
export function linesOfError(error: unknown): string[] {
  // Commander has already printed its own message.
  if (error instanceof CommanderError || endingOf(error) !== undefined) return []
  const advice = adviceFor(error)
  // Only messages of this program may have several lines. Text from elsewhere could imitate other
  // output.
  const message = isExplained(error) ? linesOf(error.message).join('\n') : messageOf(error)
  const first = `goethe: ${message}`
  return (advice === undefined ? [first] : [first, `        ${advice}`]).map(withoutPasswords)
}

/** Returns the exit code for an error. */
export function exitCodeOf(error: unknown): number {
  if (error instanceof CommanderError) {
    return error.exitCode === 0 ? exitCode.done : exitCode.wrongUsage
  }
  // An ending stops a command early: the user has pressed Ctrl-C, the output has failed, or its reader has exited.
  const ending = endingOf(error)
  if (ending !== undefined) return ending.exitCode
  if (error instanceof Failure) return error.exitCode
  if (error instanceof RefusedRowError) return exitCodeOf(error.cause)
  if (error instanceof InputError) return inputExitCodes[error.fault]
  if (isGoetheError(error, 'GOETHE_CONFLICT')) return exitCode.conflict
  if (isGoetheError(error) && unknownCodes.has(error.code)) return exitCode.outcomeUnknown
  if (isGoetheError(error) && notFoundCodes.has(error.code)) return exitCode.notFound
  if (isGoetheError(error, 'GOETHE_INVALID_ARGUMENT')) return exitCode.wrongUsage
  return error instanceof ArgumentError ? exitCode.wrongUsage : exitCode.failed
}

/**
 * Returns the message of an error on one line, with its code, and without characters that could
 * control the terminal.
 */
export function messageOf(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error)
  const line = escapeControls(message.replaceAll(/\s*\n\s*/g, ' '))
  return isGoetheError(error) ? `${line} (${error.code})` : line
}

/** Whether the error was written for the user of this program. */
export function isExplained(error: unknown): error is Failure | InputError {
  return error instanceof Failure || error instanceof InputError
}

function linesOf(text: string): string[] {
  return text.split('\n').map(escapeControls)
}

const inputExitCodes: Readonly<Record<InputFault, number>> = {
  content: exitCode.failed,
  options: exitCode.wrongUsage,
  missing: exitCode.notFound,
}

const unknownCodes: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_DEADLINE',
  'GOETHE_OUTCOME_UNKNOWN',
])

const notFoundCodes: ReadonlySet<GoetheErrorCode> = new Set([
  'GOETHE_TOPIC_NOT_FOUND',
  'GOETHE_EVENT_NOT_FOUND',
])

function adviceFor(error: unknown): string | undefined {
  if (isExplained(error)) return error.advice
  if (!isGoetheError(error)) return undefined
  if (error.details.isOvertaken === true)
    return '`goethe read` and `goethe export` skip such events with --skip-trimmed'
  const { reason } = (error.cause ?? {}) as Partial<ConnectFailure>
  return (reason && connectAdvices[reason]) ?? advices[error.code]
}

/** Advice for the cases in which something answers at the address, but the connection fails. */
const connectAdvices: Partial<Record<ConnectFailureReason, string>> = {
  certificate:
    'Pass the certificate of its CA with --tls-ca FILE (GOETHE_TLS_CA); --tls alone trusts only the ' +
    'CA certificates of Node.js',
  'client-certificate': 'Pass a client certificate with --tls-cert FILE and --tls-key FILE',
  'plain-text': 'Remove --tls and --tls-ca, and unset GOETHE_TLS and GOETHE_TLS_CA',
  'not-grpc': 'Pass the gRPC port to --server; `goethe serve` prints it when it starts',
  closed: 'Pass --tls or --tls-ca FILE. Also check the port: gRPC and HTTP use different ones',
}

/** Advice for the command line, by error code. */
const advices: Partial<Record<GoetheErrorCode, string>> = {
  GOETHE_LOCKED:
    'If a Goethe server has it open, connect to it: replace --data with --server goethe://host:port',
  GOETHE_UNAVAILABLE:
    'Pass the address of another server with --server, or open a directory with --data DIRECTORY',
  GOETHE_UNAUTHENTICATED:
    'Pass a valid token with --token, or as GOETHE_TOKEN; `goethe token` creates one',
  GOETHE_FORBIDDEN: 'The server configuration sets the permissions of the token, under grants',
  GOETHE_TOPIC_NOT_FOUND: '`goethe topics` lists the existing topics',
  GOETHE_CORRUPT:
    '`goethe repair --data DIRECTORY --to NEW-DIRECTORY` lists what is lost; `goethe restore` restores a backup',
  GOETHE_IMPORT_INCOMPLETE:
    'Run `goethe restore` with the same backup again: it continues where it stopped',
  GOETHE_NOT_EMPTY: 'Restore into a new directory: --data NEW-DIRECTORY',
  GOETHE_FORMAT: 'docs/5-operate/upgrading.md tells which version reads which format',
  GOETHE_WRITE_FAILED: 'Free disk space or repair the disk; `goethe doctor` checks both',
}
