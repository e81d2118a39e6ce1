import { GoetheError, isGoetheError } from '@goethe/core'
import { contentOf, isDamage, lookAtDirectory, openLog } from '@goethe/store'
import { BucketLevel } from './bucket-level.js'

export interface DirectoryOptions {
  readonly upgrade?: boolean | undefined
  readonly reserveBytes?: number | undefined
  /** @internal */
  readonly segmentBytes?: number | undefined
}

/** Opens or creates the database of a directory. Rejects as `openLog` does. */
export async function openDirectory(
  directory: string,
  { upgrade, ...options }: DirectoryOptions,
): Promise<BucketLevel> {
  const { type } = await contentOf(directory)
  if (type !== 'empty' && (type !== 'log' || upgrade)) {
    // That tells what is wrong with the directory, or gives it segments.
    await (await openLog(directory, { upgrade })).close()
  }
  const { isPlain, checkPath, end } = await lookAtDirectory(directory, true)
  const level = new BucketLevel(directory, { checkPath, ...options })
  try {
    await level.open()
    if (isPlain && (await level.keys({ limit: 1 }).all()).length > 0) {
      throw new GoetheError(
        'GOETHE_FORMAT',
        `The log in ${directory} has no segments, which a bucket needs: run \`goethe upgrade\`, or pass ` +
          '`upgrade: true`',
      )
    }
    return level
  } catch (error) {
    await level.close()
    throw openingError(directory, error)
  } finally {
    end()
  }
}

function openingError(directory: string, error: unknown): GoetheError {
  if (isGoetheError(error)) return error
  const cause = ((error as Error).cause ?? error) as NodeJS.ErrnoException
  if (isGoetheError(cause)) return cause
  if (cause.code === 'LEVEL_LOCKED')
    return new GoetheError(
      'GOETHE_LOCKED',
      `The log in ${directory} is already open; close it first`,
      { cause },
    )
  const message = `The log in ${directory} cannot be opened: ${cause.message}`
  const failure = new GoetheError('GOETHE_INVALID_STORE', message, { cause })
  return isDamage(failure) ? new GoetheError('GOETHE_CORRUPT', message, { cause }) : failure
}
