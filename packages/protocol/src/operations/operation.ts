/** An operation is a method of the log that takes one request and one response. */
import type {
  AbortSignalLike,
  DeadLetterAction,
  EventLogApi,
  OwnReplayOptions,
  ReplayResult,
} from '@goethe/core'
import type { Method } from '../services/service.js'

/** These methods batch, stream, poll or keep state, so each has its own code. */
type OtherMethod =
  | 'append'
  | 'appendAll'
  | 'schedule'
  | 'unschedule'
  | 'read'
  | 'cursor'
  | 'consumer'
  | 'waitForErasure'
  | 'verify'
  | 'exportTo'
  | 'importFrom'
  | 'close'
  | typeof Symbol.asyncDispose

/** The operations of a log, with the options that only a server passes. */
interface OperatedLog extends Omit<EventLogApi, OtherMethod> {
  replayDeadLetters(topic: string, options?: OwnReplayOptions): Promise<ReplayResult>
  settleDeadLetter(
    topic: string,
    id: bigint,
    action: DeadLetterAction,
    within?: OwnReplayOptions['within'],
  ): Promise<boolean>
  discardDeadLetters(
    topic: string,
    ids: readonly bigint[],
    within?: OwnReplayOptions['within'],
  ): Promise<number>
}

export type OperationName = keyof OperatedLog
export type ArgumentsOf<Name extends OperationName> = Parameters<OperatedLog[Name]>
export type ResultOf<Name extends OperationName> = Awaited<ReturnType<OperatedLog[Name]>>

/** How an operation is sent over gRPC. Clients retry it, so it must be safe to repeat. */
export interface Operation<Name extends OperationName, Request = unknown, Response = unknown> {
  readonly name: Name
  readonly method: Method<Request, Response>
  /**
   * - `read`: each member of a cluster answers it.
   * - `leader-read`: needs what only the leader has in memory, so a follower forwards it.
   * - `write`: changes the topics in its first argument. A follower forwards it to the leader.
   * - `append`: a write that adds data, so a server refuses it while its disk is almost full.
   */
  readonly kind: 'read' | 'leader-read' | 'write' | 'append'
  /** At the caller: checks the arguments, and converts them. */
  request(...args: ArgumentsOf<Name>): Request
  /** At the server: calls the log. */
  serve(log: Pick<OperatedLog, Name>, request: Request): Promise<Response>
  /** At the caller: converts the response. */
  result(response: Response, request: Request): ResultOf<Name>
  /** At the caller: gives the warnings of the response. */
  warn?(response: Response, call: OperationCall<Name>): void
}

/** The log that a program has called, and the arguments. */
interface OperationCall<Name extends OperationName> {
  readonly log: object
  readonly args: ArgumentsOf<Name>
}

/** Sends one request, and resolves with its response. */
export type Send = <Request, Response>(
  method: Method<Request, Response>,
  request: Request,
  signal?: AbortSignalLike,
) => Promise<Response>

/** Describes an operation. The name and the method decide the types of its functions. */
export function operation<Name extends OperationName, Request, Response>(
  name: Name,
  method: Method<Request, Response>,
  parts: NoInfer<Omit<Operation<Name, Request, Response>, 'name' | 'method'>>,
): Operation<Name, Request, Response> {
  return { name, method, ...parts }
}

/** Has a server execute an operation. */
export async function sendOperation<Name extends OperationName, Request, Response>(
  { method, result, warn }: Operation<Name, Request, Response>,
  request: Request,
  send: Send,
  call?: OperationCall<Name>,
): Promise<ResultOf<Name>> {
  const response = await send(method, request)
  if (call !== undefined) warn?.(response, call)
  return result(response, request)
}

/** Calls an operation of a log by its name. */
export function callOperation<Name extends OperationName>(
  log: OperatedLog,
  name: Name,
  args: ArgumentsOf<Name>,
): Promise<ResultOf<Name>> {
  return Reflect.apply(log[name], log, args) as Promise<ResultOf<Name>>
}
