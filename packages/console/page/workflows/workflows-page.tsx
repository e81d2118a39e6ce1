import type { JSX } from 'preact'
import { Empty } from '../parts/notice.js'
import { route } from '../parts/route.js'
import { zone } from '../parts/time.js'
import { may } from '../server/rights.js'
import { chosenJournal, journals } from './journals.js'
import { RunList } from './run-list.js'
import { RunPage } from './run-page.js'

/** The runs of a journal, or one of them. */
export function WorkflowsPage({ id }: { id: string | undefined }): JSX.Element {
  zone.use()
  const isNamed = route.use().query['topic'] !== undefined
  if (journals.use() === undefined && !isNamed) return <main />
  const topic = chosenJournal()
  if (!may('read', topic)) {
    return (
      <main>
        <h1>Workflows</h1>
        <Empty>
          To see runs, you need the permission <code>read</code> for the topic <b>{topic}</b>.
        </Empty>
      </main>
    )
  }
  return id === undefined ? (
    <RunList topic={topic} />
  ) : (
    <RunPage key={`${topic}:${id}`} topic={topic} id={id} />
  )
}
