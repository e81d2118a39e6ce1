import { expect, it } from 'vitest'
import { pathOfText } from './home-path.js'

it.each([
  ['~', '/home/ada'],
  ['~/log', '/home/ada/log'],
  ['./~/log', './~/log'],
  ['/srv/~log', '/srv/~log'],
])('%s is %s', (text, value) => {
  expect(pathOfText(text, '/home/ada')).toEqual({ value })
})

it('the home directory of another user is refused', () => {
  expect(pathOfText('~bob/log', '/home/ada')).toEqual({
    expected: 'a path that begins with ~/ for your home directory, or ./~bob/log',
  })
})
