/**
 * Functions for text from outside: detecting its encoding, keeping the digits of its JSON, and
 * converting between bytes and text. They have their own entry point because the generated messages
 * take a while to load.
 */
export { bytesOfBase64, bytesOfHex } from './binary-text.js'
export {
  checkJsonText,
  countValues,
  parseExactJson,
  parseExactText,
  textOfBody,
  utf8OfBody,
} from './exact-json.js'
export { isJson } from './json-check.js'
export {
  compactJson,
  elementsOfJson,
  indentJson,
  lostNumberOfJson,
  membersOfJson,
  quoteJsonMembers,
  stringOfJson,
} from './json-text.js'
export { base64Of, onOneLine, textOf } from './payload-text.js'
export { encodingBytes, encodingOf } from './text-encoding.js'
export { envelopeProblem, envelopeProblemOfBytes } from './envelope.js'
