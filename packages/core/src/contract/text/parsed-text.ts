/**
 * The parsed value of a text, or what the text should be instead: `expected` completes the sentence
 * "it should be …", and lists the possible meanings of an ambiguous text.
 */
export type ParsedText<Value> = { readonly value: Value } | { readonly expected: string }
