/** The cases of the last release's conformance suite that this release outdates on purpose. */
import type { TestFunctions } from '../../core/conformance/suite.js'

/** The keys are the headings in CHANGELOG.md. A pattern finds a case as 'GROUP > TITLE', or a whole group by its name. */
const outdated: Readonly<Record<string, readonly RegExp[]>> = {
  'Use a manual clock to give events old ids': [
    /^append: a time of its own$/,
    /^JSON.stringify > .* in digits/,
    /^(read: positions|read: bounds|seek) > .*(every position|any position|the event at it|nearer in time)/,
    /> every position begins where it does in one topic/,
    /> (from an id that lies ahead|limit and to end it|an end time ends it at once)/,
    /> (reads and seeks equal a filter|'closest' prefers|'since' and 'until' narrow a live read)/,
    /> a position between events stands before/,
    /^describe > tells first, last, count and bytes/,
    /^histogram > (counts events and bytes|of several topics|from and to bound it|what was trimmed)/,
    /> a histogram of several topics has bounds/,
    /> counts and bytes equal those of an array/,
    /^forms of times > (a Date, text and|an append and a schedule|a time ago in an append)/,
    /> (the id of a late event|the id of a removed event|a time within the retention)/,
    /> removes the events before an id and before a time/,
    /^expireTopics$/,
  ],
  'Close a worker before you start it with other topics': [
    /> (loses no event of a topic that it adds|waits for the workers with the earlier)/,
    /> repeats nothing if the earlier worker starts at the same time/,
  ],
  'Check how long dead letters stay': [/^default dead letters$/],
  'Pass the time of an event as a Date': [/^index > another interval rebuilds the index/],
  'Check the retention of topics with a backfill': [/^retention after a restore$/],
  "Pass `'end'` to trim everything": [
    /> with hold keeps what it has not passed/,
    /> a topic all of which is trimmed goes on/,
  ],
  'Pass an id where you mean the arrival': [
    /> 'from' with a time includes the older events/,
    /^forms of positions > (a read backwards from one time|trims, histograms and consumers)/,
    /> ('until' ends a read before that time|lag\(\) stores an old time)/,
    /> applies only while the cursor is new/,
  ],
  'Upgrade everything before you store a time before 1970': [
    /> weeks begin on Mondays/,
    /> append: time: before 1970/,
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
