import { type KeepFormat, holdFormat } from '@goethe/core'
import type { Config } from '../config/config.js'

/** The log's option `keepFormat` for the settings `format.hold` and `format.allow`. */
export function keepFormatOf({ format }: Config): KeepFormat | undefined {
  return format?.hold === true ? holdFormat(format.allow) : undefined
}
