/** The frame of the console: the navigation, the login, and the page that the address names. */
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { ClusterPage } from './cluster/cluster-page.js'
import { ConsumersPage } from './consumers/consumers-page.js'
import { ProjectionList } from './consumers/projection-list.js'
import { TopicCursors } from './consumers/topic-cursors.js'
import { DatabasePage } from './database/database-page.js'
import { Attention } from './overview/attention.js'
import { BucketNotice } from './parts/bucket-notice.js'
import { OpenedDialog } from './parts/dialog.js'
import { Empty, Problem } from './parts/notice.js'
import { OutcomeNotice } from './parts/outcome.js'
import { linkTo, route } from './parts/route.js'
import { chooseZone, zone, zones } from './parts/time.js'
import { useAnswer } from './parts/use-answer.js'
import { ScheduledList } from './scheduled/scheduled-list.js'
import { type Caller, caller, maySomewhere } from './server/rights.js'
import { call } from './server/request.js'
import { isInPostgres, loadStatus } from './server/status.js'
import { token } from './server/token.js'
import { AllEventsPage } from './topics/all-events-page.js'
import { TopicList } from './topics/topic-list.js'
import { TopicPage } from './topics/topic-page.js'
import { useJournals } from './workflows/journals.js'
import { WorkflowsPage } from './workflows/workflows-page.js'

const sections = [
  { name: 'topics', title: 'Topics' },
  { name: 'events', title: 'All events' },
  { name: 'consumers', title: 'Consumers' },
  { name: 'projections', title: 'Projections' },
  { name: 'scheduled', title: 'Scheduled' },
  { name: 'workflows', title: 'Workflows' },
  { name: 'cluster', title: 'Cluster' },
  { name: 'database', title: 'Database' },
] as const

export function App(): JSX.Element {
  const { parts } = route.use()
  const isTokenWanted = token.isWanted.use()
  const { user, problem } = useCaller(isTokenWanted)
  const section = parts[0] ?? 'topics'
  useEffect(() => {
    document.title = [...parts.slice(1), 'Goethe'].join(' – ')
  }, [parts])
  const hasWorkflows = Boolean(useJournals(user && section)?.length) || section === 'workflows'
  // `isMounted` means that the console runs within an application, whose login identifies the user.
  const hidden = [
    isInPostgres.use() ? 'cluster' : 'database',
    user?.isMounted && 'cluster',
    ...(maySomewhere('read') ? [] : ['events', 'scheduled']),
    ...(maySomewhere('consume') || maySomewhere('admin') ? [] : ['consumers', 'projections']),
    !hasWorkflows && 'workflows',
  ]
  const shown = sections.filter(({ name }) => !hidden.includes(name))
  return (
    <>
      <header class="top">
        <a class="brand" href="#/">
          Goethe
        </a>
        <nav aria-label="Main">
          {shown.map(({ name, title }) => (
            <a
              key={name}
              href={linkTo([name])}
              aria-current={section === name ? 'page' : undefined}
            >
              {title}
            </a>
          ))}
        </nav>
        <ZoneChoice />
        {token.value !== undefined && !isTokenWanted && (
          <button
            type="button"
            onClick={() => {
              caller.set(undefined)
              token.enter(undefined)
            }}
          >
            Log out
          </button>
        )}
      </header>
      {isTokenWanted ? <Login /> : <Problem text={problem} />}
      {user !== undefined && (
        <>
          <BucketNotice />
          <OutcomeNotice />
          <CurrentPage />
          <OpenedDialog />
        </>
      )}
    </>
  )
}

function CurrentPage(): JSX.Element {
  const { parts } = route.use()
  const [section = 'topics', name] = parts
  switch (section) {
    case 'topics':
      return name === undefined ? (
        <TopicList notice={<Attention />} />
      ) : (
        <TopicPage key={name} topic={name} Cursors={TopicCursors} />
      )
    case 'events':
      return <AllEventsPage />
    case 'consumers':
      return <ConsumersPage name={name} />
    case 'scheduled':
      return <ScheduledList />
    case 'projections':
      return <ProjectionList />
    case 'workflows':
      return <WorkflowsPage id={name} />
    case 'cluster':
    case 'database':
      return isInPostgres.value ? <DatabasePage /> : <ClusterPage />
    default:
      return (
        <main>
          <Empty>
            There is no such page. <a href="#/">Show the topics</a>
          </Empty>
        </main>
      )
  }
}

/**
 * Asks the server who the user is, again with each new token. It returns the user only once the request for the log's
 * status has ended too, because the pages need to know the kind of log.
 */
function useCaller(isTokenWanted: boolean): {
  user: Caller | undefined
  problem: string | undefined
} {
  const given = token.use()
  const { result, problem } = useAnswer(isTokenWanted ? undefined : `caller of ${given}`, {
    async load(_key, options) {
      const found = await call<Caller>('v1/caller', options)
      caller.set(found)
      return found
    },
    ignoresActions: true,
  })
  const status = useAnswer(result && 'v1/status', { load: loadStatus, ignoresActions: true })
  return { user: (status.result ?? status.problem) === undefined ? undefined : result, problem }
}

function Login(): JSX.Element {
  const [text, setText] = useState('')
  return (
    <main class="login">
      <form
        onSubmit={(event) => {
          event.preventDefault()
          token.enter(text.trim())
        }}
      >
        <h1>Log in</h1>
        {token.value !== undefined && <Problem text="The server does not accept this token." />}
        <label>
          Access token
          <input
            type="password"
            autocomplete="off"
            required
            value={text}
            onInput={(event) => {
              setText(event.currentTarget.value)
            }}
          />
        </label>
        <p>
          <code>goethe token</code> makes one. The browser forgets it when you close this tab.
        </p>
        <button class="main">Log in</button>
      </form>
    </main>
  )
}

function ZoneChoice(): JSX.Element {
  const chosen = zone.use()
  return (
    <select
      aria-label="Time zone"
      value={chosen}
      onChange={(event) => {
        chooseZone(event.currentTarget.value)
      }}
    >
      {zones().map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  )
}
