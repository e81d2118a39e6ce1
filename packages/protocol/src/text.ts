/**
 * Functions for text from outside: decoding it, keeping the digits of its JSON, and
 * converting between bytes and text. They have their own entry point because the generated messages
 * take a while to load.
 */
export { bytesOfBase64, bytesOfHex } from './text/binary-text.js'
export {
  checkJsonText,
  countValues,
  parseExactJson,
  parseExactText,
  textOfBody,
  utf8OfBody,
} from './text/exact-json.js'
export { isJson } from './text/json-check.js'
export {
  compactJson,
  elementsOfJson,
  indentJson,
  lostNumberOfJson,
  membersOfJson,
  quoteJsonMembers,
  stringOfJson,
} from './text/json-text.js'
export { base64Of, onOneLine, textOf } from './text/payload-text.js'
export { decoderOf } from './text/text-encoding.js'
export { envelopeProblem, envelopeProblemOfBytes } from './text/envelope.js'
