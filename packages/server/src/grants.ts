/**
 * Evaluates grants. A grant gives permissions on a pattern, which is a topic name, or a prefix followed by `*`. A
 * dead-letter topic such as `jobs/dead-letters` has the permissions of its source topic `jobs`, except for appends. In
 * the names below, "letters" are dead letters.
 */
import type { TopicSelector } from '@goethe/core'
import {
  type CheckedTopics,
  isLetterTopic,
  lettersEnd,
  nameBytes,
  prefixCovers,
  sourceOf,
} from '@goethe/core/internal/arguments'
import { letterTopicOf } from '@goethe/core/internal/consumer'
import type { Grant, Identity, Right } from './identity.js'

/** The topics that a pattern matches. */
export type TopicPattern = { topic: string } | { prefix: string }

/** True if a grant gives the right in this topic. */
export function allows(grants: readonly Grant[], right: Right, topic: string): boolean {
  const test = right === 'append' ? matchesName : matches
  return grants.some(({ topics, rights }) => rights.includes(right) && test(topics, topic))
}

/**
 * True if one grant gives the right in all topics that start with `prefix`, even in future ones.
 * The prefix '' stands for the whole log.
 */
export function allowsAll(grants: readonly Grant[], right: Right, prefix: string): boolean {
  return grants.some(
    ({ topics, rights }) =>
      rights.includes(right) && isPrefixPattern(topics) && covers(prefix, prefixOf(topics)),
  )
}

/** True if the caller may manage the whole log and the cluster. */
export function isOperator({ grants }: Identity): boolean {
  return allowsAll(grants, 'admin', '')
}

/** True if the grants give the right in all topics that a selector selects. */
export function allowsSelector(
  grants: readonly Grant[],
  right: Right,
  selector: CheckedTopics,
): boolean {
  if (selector.type === 'list') return selector.topics.every((name) => allows(grants, right, name))
  return selector.type === 'topic'
    ? allows(grants, right, selector.topic)
    : allowsAll(grants, right, selector.prefix)
}

/** True if `grants` allow at least what `others` allow. */
export function includes(grants: readonly Grant[], others: readonly Grant[]): boolean {
  return others.every(({ topics, rights }) => {
    return rights.every((right) => {
      if (isPrefixPattern(topics)) return allowsAll(grants, right, prefixOf(topics))
      return allows(grants, right, topics)
    })
  })
}

/** True if a grant gives the right in any topic. */
export function allowsSomewhere(grants: readonly Grant[], right: Right): boolean {
  return grants.some(({ rights }) => rights.includes(right))
}

/**
 * Returns the topics in which a grant gives one of the rights. No topic matches two of the
 * patterns, and patterns that no topic can match are left out.
 */
export function patternsOf(grants: readonly Grant[], rights: readonly Right[]): TopicPattern[] {
  const granted = grants.filter((grant) => grant.rights.some((right) => rights.includes(right)))
  const texts = [...new Set(granted.map(({ topics }) => topics))]
  const prefixes = texts.filter((text) => isPrefixPattern(text) && canMatch(text)).map(prefixOf)
  const widest = prefixes.filter((prefix) => {
    return !prefixes.some((other) => other !== prefix && prefix.startsWith(other))
  })
  const names = texts.filter((text) => {
    return !isPrefixPattern(text) && canMatch(text) && !widest.some((wide) => text.startsWith(wide))
  })
  return [...widest.map((prefix) => ({ prefix })), ...names.map((topic) => ({ topic }))]
}

/** The patterns of `patternsOf`, with the dead letters of each topic that a grant names. */
export function patternsWithLetters(
  grants: readonly Grant[],
  rights: readonly Right[],
): TopicPattern[] {
  const ofLetters = grants
    .filter(({ topics }) => !isPrefixPattern(topics) && canMatch(topics))
    .map((grant) => ({ ...grant, topics: letterTopicOf(grant.topics) }))
  return patternsOf([...grants, ...ofLetters], rights)
}

/** What each grant selects. They may overlap, because `jobs/*` does not stand for a grant on `jobs/dead-letters`. */
export function selectorsOf(grants: readonly Grant[], rights: readonly Right[]): TopicSelector[] {
  return grants
    .flatMap((grant) => patternsWithLetters([grant], rights))
    .map((one) => ('topic' in one ? one.topic : one))
}

/** For a prefix like `jobs/`, this is `jobs/dead-letters` if the caller lacks the right there. */
export function forbiddenLetters(
  grants: readonly Grant[],
  right: Right,
  prefix: string,
): string | undefined {
  const topic = prefix.slice(0, Math.max(prefix.lastIndexOf('/'), 0)) + lettersEnd
  return topic.startsWith(prefix) && !allows(grants, right, topic) ? topic : undefined
}

function matches(pattern: string, topic: string): boolean {
  if (isPrefixPattern(pattern)) return covers(topic, prefixOf(pattern))
  if (pattern === topic) return true
  return (
    isLetterTopic(topic) && (letterTopicOf(pattern) === topic || matches(pattern, sourceOf(topic)))
  )
}

function matchesName(pattern: string, topic: string): boolean {
  return isPrefixPattern(pattern) ? startsWith(topic, prefixOf(pattern)) : pattern === topic
}

function covers(topic: string, prefix: string): boolean {
  return startsWith(topic, prefix) && prefixCovers(prefix, topic)
}

/** Only the last character is special: elsewhere, `*` is part of the name. */
function isPrefixPattern(pattern: string): boolean {
  return pattern.endsWith('*')
}

function prefixOf(pattern: string): string {
  return pattern.slice(0, -1)
}

/**
 * Compares like the bytes of names do: half of a surrogate pair is no prefix of the whole
 * character.
 */
function startsWith(topic: string, prefix: string): boolean {
  return topic.startsWith(prefix) && !/[\ud800-\udbff]$/.test(prefix)
}

/** False for a pattern that no topic name can match. */
export function canMatch(pattern: string): boolean {
  const name = isPrefixPattern(pattern) ? prefixOf(pattern) : pattern
  if (name === '') return isPrefixPattern(pattern)
  try {
    nameBytes('topic', name)
    return true
  } catch {
    return false
  }
}
