/** The cases of the last release's conformance suite that this release outdates on purpose. */
import type { TestFunctions } from '../../core/conformance/suite.js'

/** The keys are the headings in CHANGELOG.md. A pattern finds a case as 'GROUP > TITLE', or a whole group by its name. */
const outdated: Readonly<Record<string, readonly RegExp[]>> = {
  'Decide what an overtaken cursor does': [
    /^cursor > a trim moves what is left to read$/,
    /^cursor of .* > warns (of a trim|once of trims) /,
    /^interruptions of a cursor.* > a trim has the usual outcome /,
  ],
  'Give unrelated consumers different names': [
    /^interruptions of the \w+ of a consumer > one more topic has the usual outcome /,
    /^a consumer with other topics > starts anew, and warns once$/,
    /^a consumer with other topics > warns a program that first waits until it is idle$/,
    /^a consumer with other topics > keeps the earlier cursor and warns if it has skipped its backlog/,
    /^the dead letters of a changed consumer > stay while only workers with other topics run/,
    /^the dead letters of a changed consumer > stay apart while two cursors have the same name$/,
  ],
  'Give workers with different queries different names': [
    /^consumer: match > an event goes to an instance that wants it$/,
  ],
  "Retry a producer's append with the same events": [
    /^append: producers > a repeated append gets the first receipt and appends nothing$/,
    /^append: producers > \w+ warns if it repeats a sequence with another count$/,
    /^append: producers > the last 64 results are remembered, older ones refused$/,
  ],
  'Say what a removal may take': [
    /^warnings of mistakes > a redaction without keepTags names the other tags/,
    /^forms of times > a trim refuses an age in milliseconds, and takes other large numbers/,
  ],
  'Pass a prefix instead of a name with `*`': [
    /^warnings of mistakes > a topic that ends with '\*' must exist$/,
    /^warnings of mistakes > a redaction of a topic that ends with '\*' needs that topic$/,
    /^warnings of mistakes > no other removal takes a '\*' for a wildcard in silence$/,
  ],
  'Name a place or an offset as the time zone': [
    /^schedule > an abbreviation of a time zone gets a warning that names its zone$/,
  ],
  'Ask for endless retries': [
    /^consumer: failed attempts > a PermanentError warns once, and only without a dead-letter topic$/,
    /^failed and delayed work > a PermanentError drops no event of a consumer without dead letters$/,
    /^errors: wrong arguments > consumer: (maxAttempts|deadLetter) alone throws ArgumentError at once$/,
    // Its loops end without an ack, and its clock stands still.
    /^everything at a time > consumers that fail, leave and come handle each event at least once$/,
  ],
  'Count erased events in a loop or in `applyRedacted`': [
    /^warnings of mistakes > a handler must expect redacted events$/,
    /^consumer: limitEach of concurrency > a waiting job loses its content and its value/,
  ],
  'Check the periods of histograms': [
    /^histogram > from and to bound it to whole intervals$/,
    /^histograms of periods and zones > from and to are rounded to the index/,
    /^forms of times > a Date, text and a Temporal value mean the same in each call$/,
  ],
  'Remove `startTogether`, and do not trust `attempt: 1`': [/^consumer: startTogether$/],
  'Tell a cursor with other topics where to continue': [
    /^a cursor's 'from' > applies only while the cursor is new$/,
    /^interruptions of a cursor.* > one more topic has the usual outcome /,
  ],
  'Read periods with `since` and `until`': [
    / > an append warns if its time moves by more than a minute$/,
    / > appends in flight keep their order whatever their times$/,
    // It also reads with `reverse` from an earlier to a later time.
    /^forms of positions > reads and seeks equal a filter over an array, in both directions$/,
  ],
  'Allow one more attempt if a job may run twice': [
    /^consumer: close with a timeout > takes a late event from a program's own loop, even in its last attempt$/,
    /^consumer: batches > the timeout of close\(\) aborts the call, and uses no attempt$/,
  ],
}

/** Declares all other cases. */
export function withoutOutdated(all: TestFunctions): TestFunctions {
  const patterns = Object.values(outdated).flat()
  const isOutdated = (name: string): boolean => patterns.some((pattern) => pattern.test(name))
  let group = ''
  return {
    describe: (title, body) =>
      isOutdated(title) ||
      all.describe(title, () => {
        const outer = group
        group = title
        body()
        group = outer
      }),
    it: (title, body) => isOutdated(`${group} > ${title}`) || all.it(title, body),
  }
}
