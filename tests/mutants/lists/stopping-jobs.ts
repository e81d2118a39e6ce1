/** Bugs in how jobs are told to stop or to wait, also over the network. */
import type { Mutant } from '../mutant.js'

const conformance = ['packages/core/conformance/memory-level.int.test.ts']
const conformanceOverGrpc = ['packages/client/src/conformance.int.test.ts']
const remoteJobs = ['packages/client/src/remote-jobs.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a handler that has timed out is not told to stop',
    promise: 'A lost job is told to stop',
    file: 'packages/core/src/contract/consumer/handler-watch.ts',
    before: 'handler?.abort(reason)',
    after: 'if (handler?.isAborted) handler.abort(reason)',
    tests: conformance,
    title: 'aborts when the handler times out',
  },
  {
    name: 'closing with a timeout counts an attempt',
    promise: 'A postponed event waits, and keeps its attempt',
    file: 'packages/core/src/contract/consumer/handler-loop.ts',
    before: 'delivery.postpone({ delayMs: 0 })',
    after: 'delivery.nack({ delayMs: 0 })',
    tests: conformance,
    title: 'uses no attempt for a handler',
  },
  {
    name: 'a late nack of an event that went back seems to succeed',
    promise: 'A lost job is told to stop',
    file: 'packages/core/src/contract/consumer/base-delivery.ts',
    before: 'this.#isGivenUp = true',
    after: '',
    tests: ['packages/core/src/contract/consumer/delivery-shell.test.ts'],
    title: 'has given the event back',
  },
  {
    name: 'a postponement over gRPC is a nack',
    promise: 'A postponed event waits, and keeps its attempt',
    file: 'packages/client/src/consume/remote-delivery.ts',
    before: 'postpone: true',
    after: 'postpone: false',
    tests: conformanceOverGrpc,
    title: 'uses no attempt, not even',
  },
  {
    name: 'the first retry never waits',
    promise: 'A postponed event waits, and keeps its attempt',
    file: 'packages/core/src/contract/consumer/retry-delay.ts',
    before: 'delayFirstRetry ? 1 : 2',
    after: 'delayFirstRetry ? 2 : 2',
    tests: conformance,
    title: 'the first retry waits',
  },
  {
    name: 'a dead letter keeps a stack of any length',
    promise: 'Memory is bounded',
    file: 'packages/core/src/contract/consumer/dead-letter.ts',
    before: 'errorStackMax - 1',
    after: 'errorStackMax * 100',
    tests: conformance,
    title: 'keeps a bounded stack',
  },
  {
    name: 'a cut-off worker stops later than the log waits',
    promise: 'A lost job is told to stop',
    file: 'packages/client/src/consume/contact-watch.ts',
    before: 'contactMs = 9000',
    after: 'contactMs = 10_000',
    tests: ['packages/client/src/consume/contact-watch.test.ts'],
    title: 'gives up before',
  },
  {
    name: 'a server that may have a successor answers pings',
    promise: 'A lost job is told to stop',
    file: 'packages/server/src/grpc/streamed-consumer.ts',
    before: 'await this.#role?.confirmRole()',
    after: '',
    tests: remoteJobs,
    title: 'may have a successor',
  },
  {
    name: 'a paused worker starts its prefetched events',
    promise: 'A pause lasts',
    file: 'packages/client/src/consume/remote-consumer.ts',
    before: 'report.recall === true || ',
    after: '',
    tests: remoteJobs,
    title: 'a pause takes back',
  },
  {
    name: "anybody may use another team's limit",
    promise: 'Rights are checked',
    file: 'packages/server/src/auth/authorized-log.ts',
    before: "this.#check('consume', options.limit.name)",
    after: 'void options',
    tests: remoteJobs,
    title: 'needs the right',
  },
]
