import type { RunDescription } from '@goethe/workflows'
import type { JSX } from 'preact'
import { Fact } from '../parts/fact.js'
import { Problem } from '../parts/notice.js'
import { linkTo, linkToRun } from '../parts/route.js'
import { JsonBlock } from '../parts/text-block.js'
import { timeText } from '../parts/time.js'
import { useAnswer } from '../parts/use-answer.js'
import { Aftermath, ErrorChain, UndoCauseNotice } from './failure.js'
import { runsOf } from './journals.js'
import { RunActions } from './run-actions.js'
import { StateBadge, elapsedText, shownStateOf } from './run-parts.js'
import { RunTimeline } from './run-timeline.js'
import { RunUndos } from './run-undos.js'
import { WorkerNotice, useStandstill } from './worker-notice.js'

const refreshMs = 2000

export function RunPage({ topic, id }: { topic: string; id: string }): JSX.Element {
  const { result: run, problem } = useAnswer(id, {
    load: async () => (await runsOf(topic)).describe(id),
    everyMs: refreshMs,
  })
  return (
    <main class="run">
      <a href={linkTo(['workflows'], { topic })}>All runs</a>
      <header class="title">
        <h1>{id}</h1>
        {run && <RunActions topic={topic} run={run} />}
      </header>
      <Problem text={problem} />
      {run && <RunDetails topic={topic} run={run} />}
    </main>
  )
}

function RunDetails({ topic, run }: { topic: string; run: RunDescription }): JSX.Element {
  const { workflow, version, startedAt, begunAt, endedAt, parent, tags, error } = run
  const standstill = useStandstill(topic)
  // The clock of the browser may be behind that of the log.
  const until = endedAt?.getTime() ?? Math.max(Date.now(), run.timeline.at(-1)?.time.getTime() ?? 0)
  return (
    <>
      <dl class="facts">
        <Fact name="State">
          <StateBadge state={shownStateOf(run, standstill)} />
        </Fact>
        <Fact name="Workflow">
          {workflow && (
            <>
              <a href={linkTo(['workflows'], { topic, workflow })}>{workflow}</a>, version {version}
            </>
          )}
        </Fact>
        <Fact name="Started">{timeText(startedAt)}</Fact>
        <Fact name="Queued for">{begunAt && elapsedText(+begunAt - +startedAt)}</Fact>
        <Fact name="Ended">{endedAt && timeText(endedAt)}</Fact>
        <Fact name={endedAt ? 'Took' : 'Age'}>{elapsedText(until - startedAt.getTime())}</Fact>
        <Fact name="Parent">{parent && <a href={linkToRun(topic, parent)}>{parent}</a>}</Fact>
        <Fact name="Tags">{tags.join(' ')}</Fact>
      </dl>
      {error && <ErrorChain error={error} isFailure={run.state === 'failed'} />}
      {run.heldBecause !== undefined && <p class="warning name">{run.heldBecause}.</p>}
      <Aftermath topic={topic} run={run} />
      {run.isCancelIgnored && (
        <p class="notice">
          The function has returned although the run was cancelled. Its work may be incomplete.
        </p>
      )}
      {!endedAt && standstill && <WorkerNotice topic={topic} reason={standstill} />}
      {run.undoCause && <UndoCauseNotice {...run.undoCause} />}
      {run.undos && <RunUndos topic={topic} undos={run.undos} />}
      <RunTimeline topic={topic} run={run} until={until} />
      <div class="values">
        <Value title="Input" value={run.input} />
        <Value title="Progress" value={run.progress} />
        <Value title="Result" value={run.result} />
        {run.state === 'failed' && error?.stack && (
          <section>
            <h2>Stack</h2>
            <pre class="stack" tabIndex={0}>
              {error.stack}
            </pre>
          </section>
        )}
      </div>
    </>
  )
}

function Value({ title, value }: { title: string; value: unknown }): JSX.Element | null {
  return value === undefined ? null : (
    <section>
      <h2>{title}</h2>
      <JsonBlock value={value} />
    </section>
  )
}
