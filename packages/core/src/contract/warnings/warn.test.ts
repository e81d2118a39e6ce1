import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { emitWarning, isFirstCheck, silenceWarnings, warn, warnOnce } from './warn.js'

const code = 'GOETHE_MISSING_TAG'
let texts: string[]
const onWarning = (text: string): void => void texts.push(text)

beforeEach(() => {
  texts = []
  return () => void vi.restoreAllMocks().unstubAllEnvs()
})

test('a warning ends with its code, and comes once for each scope and subject', () => {
  for (const scope of [{}, {}])
    for (const text of ['a1', 'a2', 'b1']) warn(code, text, { scope, subject: text[0], onWarning })
  expect(texts).toEqual(['a1', 'b1', 'a1', 'b1'].map((text) => `${text} [${code}]`))
})

test('a flood with one code ends, and hides no other code', () => {
  const options = { scope: {}, onWarning }
  for (let number = 0; number < 200; number++) warn(code, String(number), options)
  warn('GOETHE_OLD_SCHEMA', 'other', options)
  expect(texts.slice(99)).toEqual([`99 [${code}]`, 'other [GOETHE_OLD_SCHEMA]'])
})

test('a code is silent until each call that has silenced it is undone', () => {
  const undos = [silenceWarnings(code), silenceWarnings(code)]
  const options = { scope: {}, onWarning }
  expect(isFirstCheck(code, {}, 'a')).toBe(false)
  for (const [number, undo] of undos.entries()) {
    undo()
    warn(code, String(number), options)
  }
  expect(texts).toEqual([`1 [${code}]`])
})

test('another copy of core can silence a code', async () => {
  const path = './warn.js?copy'
  const copy = (await import(path)) as { silenceWarnings: typeof silenceWarnings }
  expect(copy.silenceWarnings).not.toBe(silenceWarnings)
  onTestFinished(copy.silenceWarnings(code))
  warn(code, 'a', { scope: {}, onWarning })
  expect(texts).toEqual([])
})

test('the environment silences the texts of a server, and warnings of Node.js', () => {
  vi.stubEnv('GOETHE_SILENCE_WARNINGS', `GOETHE_CORRECTED, ${code}`)
  const emit = vi.spyOn(process, 'emitWarning').mockReturnValue()
  const report = warnOnce(onWarning)
  for (const text of [`a [${code}]`, 'without a code', 'without a code']) report(text)
  emitWarning('GOETHE_CORRECTED', 'a')
  emitWarning('GOETHE_OTHER_USER', 'b')
  expect(texts).toEqual(['without a code'])
  expect(emit.mock.calls).toEqual([['b', { code: 'GOETHE_OTHER_USER' }]])
})

test('the error of a callback is printed, and does not reach the caller', () => {
  const print = vi.spyOn(console, 'error').mockReturnValue()
  warnOnce((text) => JSON.parse(text))('a')
  expect(print.mock.calls).toEqual([['a', expect.any(SyntaxError)]])
})
