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
