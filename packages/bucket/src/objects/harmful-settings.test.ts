import { expect, test } from 'vitest'
import { harmfulSettings } from './harmful-settings.js'

const lifecycle = harmfulSettings.find(({ query }) => query === 'lifecycle')!
const on = '<Status>Enabled</Status>'
const days = '<Expiration><Days>30</Days></Expiration>'

test.each([
  [`${on}${days}`, true],
  [`${on}${days}<Filter><Prefix>ord</Prefix></Filter>`, true],
  [`${on}${days}<Filter><Prefix>orders/chain/</Prefix></Filter>`, true],
  [`${on}${days}<Filter><Prefix>logs/</Prefix></Filter>`, false],
  [`${on}${days}<Filter><Tag><Key>old</Key></Tag></Filter>`, false],
  [`<Status>Disabled</Status>${days}`, false],
  [`${on}<Transition><Days>30</Days></Transition>`, false],
])('the rule %s expires objects of the log: %s', (rule, isHarmful) => {
  expect(lifecycle.isHarmful(`<Rule>${rule}</Rule>`, 'orders/')).toBe(isHarmful)
})

const archive = harmfulSettings.find(({ name }) => name === 'an archive rule')!
const to = (storageClass: string, element = 'Transition'): string =>
  `<${element}><Days>30</Days><StorageClass>${storageClass}</StorageClass></${element}>`

test.each([
  [`${on}${to('GLACIER')}`, true],
  [`${on}${to('STANDARD_IA')}${to('DEEP_ARCHIVE')}`, true],
  [`${on}${to('GLACIER_IR')}`, false],
  [`${on}${to('GLACIER', 'NoncurrentVersionTransition')}`, false],
  [`${on}${to('GLACIER')}<Filter><Prefix>logs/</Prefix></Filter>`, false],
  [`${on}${days}`, false],
])('the rule %s archives objects of the log: %s', (rule, isHarmful) => {
  expect(archive.isHarmful(`<Rule>${rule}</Rule>`, 'orders/')).toBe(isHarmful)
})
