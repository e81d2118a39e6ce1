/** The settings of an S3 bucket that keep erased events, or take objects away that a log needs. */
import { elementsOf, textOf } from './s3-xml.js'

interface HarmfulSetting {
  /** Names the setting in a request. */
  readonly query: string
  readonly name: string
  readonly harm: string
  isHarmful(xml: string, prefix: string): boolean
}

export const harmfulSettings: readonly HarmfulSetting[] = [
  {
    query: 'object-lock',
    name: 'object locks',
    harm: 'which can keep erased events',
    isHarmful: (xml) => xml.includes('<ObjectLockEnabled>Enabled</ObjectLockEnabled>'),
  },
  {
    query: 'lifecycle',
    name: 'an expiry rule',
    harm: 'which deletes objects that the log needs',
    isHarmful: (xml, prefix) => rulesFor(xml, prefix).some(expires),
  },
  {
    query: 'lifecycle',
    name: 'an archive rule',
    harm: 'which keeps a restore from reading its objects',
    isHarmful: (xml, prefix) => rulesFor(xml, prefix).some(archives),
  },
]

/** The objects of a log have no tags, so a rule for a tag leaves them alone. */
function rulesFor(xml: string, prefix: string): string[] {
  return elementsOf(xml, 'Rule').filter((rule) => {
    const covered = textOf(rule, 'Prefix')
    return (
      textOf(rule, 'Status') === 'Enabled' &&
      !rule.includes('<Tag>') &&
      (prefix.startsWith(covered) || covered.startsWith(prefix))
    )
  })
}

function expires(rule: string): boolean {
  return elementsOf(rule, 'Expiration').some((expiration) => /<(Days|Date)>/.test(expiration))
}

/** Other cheap classes, such as GLACIER_IR and STANDARD_IA, answer at once. */
function archives(rule: string): boolean {
  return elementsOf(rule, 'Transition').some((transition) =>
    /^GLACIER$|ARCHIVE$/i.test(textOf(transition, 'StorageClass')),
  )
}
