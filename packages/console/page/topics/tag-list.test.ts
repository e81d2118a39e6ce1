import { expect, it } from 'vitest'
import { tagsOfText, textOfTags } from './tag-list.js'

it('quotation marks keep a tag with spaces together', () => {
  expect(tagsOfText(' eu  "city:New York" size:5" ')).toEqual(['eu', 'city:New York', 'size:5"'])
})

it('every tag survives the field', () => {
  const tags = ['a', ' b c ', '"d"', '"', 'e" "f', 'g\\', 'h \\', 'i\u00a0j']
  expect(tagsOfText(textOfTags(tags))).toEqual(tags)
})
