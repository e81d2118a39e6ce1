import { ArgumentError } from '@goethe/core'
import { checkCursorTopics } from '@goethe/core/internal/arguments'
import type { Source } from './versions.js'

/** The name of the topics of a projection's hold. Undefined for a list that fits a read, but is too long for a cursor. */
export function holdTopicsOf({ topics }: Source): string | undefined {
  try {
    return checkCursorTopics(topics).name
  } catch (error) {
    if (error instanceof ArgumentError) return undefined
    throw error
  }
}
