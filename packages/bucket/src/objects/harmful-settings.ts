/** The settings of an S3 bucket that keep erased events, or delete objects that a log needs. */
interface HarmfulSetting {
  /** Names the setting in a request. */
  readonly query: string
  readonly name: string
  readonly harm: string
  isHarmful(xml: string, prefix: string): boolean
}

export const harmfulSettings: readonly HarmfulSetting[] = [
  {
    query: 'versioning',
    name: 'versioning',
    harm: 'which keeps erased events in old versions',
    isHarmful: (xml) => xml.includes('<Status>Enabled</Status>'),
  },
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
    isHarmful: (xml, prefix) =>
      Array.from(xml.matchAll(/<Rule>.*?<\/Rule>/gs)).some(([rule]) => expires(rule, prefix)),
  },
]

/** The objects of a log have no tags, so a rule for a tag leaves them alone. */
function expires(rule: string, prefix: string): boolean {
  const expiration = /<Expiration>.*?<\/Expiration>/s.exec(rule)?.[0] ?? ''
  const covered = /<Prefix>([^<]*)</.exec(rule)?.[1] ?? ''
  return (
    rule.includes('<Status>Enabled</Status>') &&
    !rule.includes('<Tag>') &&
    /<(Days|Date)>/.test(expiration) &&
    (prefix.startsWith(covered) || covered.startsWith(prefix))
  )
}
