import type { Mutant } from '../mutant.js'

const tests = ['packages/core/conformance/memory-level.int.test.ts']

export const mutants: Mutant[] = [
  {
    name: 'a handler that first reads its signal after the loss gets one that never aborts',
    promise: 'A lost job is told to stop',
    file: 'packages/core/src/contract/consumer/lazy-signal.ts',
    before: 'if (source.isAborted) listener(source.#reason)',
    after: 'if (source.isAborted) void listener',
    tests,
    title: 'a handler that first reads it',
  },
  {
    name: 'a loop that first reads its signal after the loss gets one that never aborts',
    promise: 'A lost job is told to stop',
    file: 'packages/core/src/contract/consumer/lazy-signal.ts',
    before: '\n      else this.#controller.abort(this.#reason)',
    after: '',
    tests,
    title: 'first reads it after the log has closed',
  },
  {
    name: 'a directory groups the entries of an appendAll by topic',
    promise: 'One order',
    file: 'packages/core/src/level/append/commit.ts',
    before: 'draft.groupIndex < this.#reachedIndex',
    after: 'draft.groupIndex > this.#reachedIndex + this.#group.length',
    tests,
    title: 'entries keep their order if a topic comes again',
  },
  {
    name: 'an entry of an appendAll joins an earlier append, in front of the entry before it',
    promise: 'One order',
    file: 'packages/core/src/level/append/commit.ts',
    before: 'this.#reachedIndex = draft.groupIndex',
    after: 'this.#reachedIndex = draft.grouped.length === 0 ? 0 : draft.groupIndex',
    tests,
    title: 'entries keep their order beside',
  },
  {
    name: 'a wait for an erasure lasts until a manual clock moves again',
    promise: 'Erasure is finished',
    file: 'packages/core/src/level/plugins/step-pauses.ts',
    before: "this.#kind !== 'background' && this.#standsStill()",
    after: "this.#kind === 'background' && this.#standsStill()",
    tests: ['packages/core/src/level/plugins/step-pauses.test.ts'],
    title: 'stands still',
  },
  {
    name: 'a wait for an erasure lasts through the pause after the current step',
    promise: 'Erasure is finished',
    file: 'packages/core/src/level/plugins/step-pauses.ts',
    before: 'this.#skips > skips',
    after: 'this.#skips < skips',
    tests: ['packages/store/src/log-erasure.int.test.ts'],
    title: 'in a step after a manual clock',
  },
]
