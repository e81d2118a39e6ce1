/** The options that say how an input is written. */
import { bytesEncoding, inputFormats } from '@goethe/input'
import { decoderOf } from '@goethe/protocol/text'
import { type Command, InvalidArgumentError, Option } from 'commander'
import { repeatable } from './repeatable.js'

/** Adds these options, and --dry-run, which tries them. */
export function withInputOptions(command: Command): Command {
  const options = [
    new Option('--format <format>', 'format of the input').choices(inputFormats).default('auto'),
    new Option(
      '--encoding <name>',
      'encoding such as windows-1252; bytes stores lines unchanged (default: UTF-8, or that of a byte order mark)',
    ).argParser(parseEncoding),
    new Option(
      '--delimiter <character>',
      'character between the columns of a table, such as ; or tab',
    ).argParser(parseDelimiter),
    new Option(
      '--skip-lines <count>',
      'leave out this many lines above the header or the data of each file',
    ).argParser(parseLineCount),
    new Option(
      '--skip-footer <count>',
      'leave out this many lines at the end of each file; empty lines after them do not count',
    ).argParser(parseLineCount),
    new Option(
      '--comment <prefix>',
      "leave out each line that begins with this text, such as '#'; repeat it for several",
    ).argParser(repeatable((prefix) => prefix)),
    new Option(
      '--array-field <field>',
      'JSON field whose array contains the events, such as Records or hits.hits',
    ),
    new Option(
      '--allow-missing-array',
      'take an object whose --array-field is null or missing as an empty page',
    ),
    new Option(
      '--columns <names>',
      'names of the columns of a table without a header, such as day,item,price',
    ).argParser(parseColumns),
    new Option(
      '--allow-short-rows',
      'take the missing last cells of a row as empty; needs --delimiter',
    ),
    new Option(
      '--literal-quotes',
      'take quotation marks as ordinary characters, as in Zeek logs; needs --delimiter or TSV',
    ),
    new Option('--skip-bad-rows', 'leave out bad rows, and say how many and why'),
    new Option(
      '--bad-rows-file <path>',
      'like --skip-bad-rows, and write those rows to this new file, so that you can correct them',
    ).implies({ skipBadRows: true }),
    new Option(
      '--dry-run',
      'store nothing; show the first events, their count and period, and the first 20 bad rows',
    ),
  ]
  for (const option of options) command.addOption(option.helpGroup('Input format:'))
  return command
}

/** Explains these options in the help of commands that have them. */
export const inputHelp = `Input:
  goethe unpacks gzip and Zstandard. It reads UTF-8, and UTF-16 with a byte order mark;
  --encoding names any other. --format is one of
    auto   csv or tsv if the file name ends so; json if the first line opens an object or array that
           continues on the next line, or if the input is one array of objects; otherwise lines
    lines  each line is an event, without its line ending (LF or CR LF); empty lines are skipped
    json   each JSON document is an event and can span several lines. In an array of objects, such as
           a batch of CloudEvents, each object is an event. Numbers keep all their digits
    csv    each row below the header is an event: a JSON object with text values, except
           in the columns of --number-field
    tsv    like csv, with tabs between the columns
    events JSON objects as goethe read --json and goethe export write them, with the type, tags,
           metadata, and payload or data of an event
  Columns with the same name are stored as Labels, Labels_2 and so on. Options call the first one Labels_1.
  A bad row has the wrong number of values, or no valid time, topic, type or JSON, or the log would
  refuse it. Even with --skip-bad-rows, the command stops at damage that may hide further rows, such as
  an open quotation mark. It fails if no row is good.`

export function parseDelimiter(text: string): string {
  if (text === 'tab' || text === '\\t') return '\t'
  if (Array.from(text).length === 1 && !/["\r\n]/.test(text)) return text
  throw new InvalidArgumentError("It must be a single character, such as ';', or tab.")
}

function parseLineCount(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text)
  throw new InvalidArgumentError('It must be a whole number from 0.')
}

function parseColumns(text: string, before: string[] = []): string[] {
  return [...before, ...text.split(',').map((name) => name.trim())]
}

/** Parses a value of --encoding. */
function parseEncoding(label: string): string {
  if (label === bytesEncoding) return label
  try {
    return decoderOf(new Uint8Array(), label).encoding
  } catch {
    throw new InvalidArgumentError(
      'It must be an encoding such as utf-8, utf-16le, windows-1252 or shift_jis, or bytes.',
    )
  }
}
