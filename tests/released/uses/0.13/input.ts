import { type EventParser, InputError, type InputOptions, type InputRecord, type WrittenRow, type WrittenTable } from '@goethe/input'

export function lenient(parser: EventParser, setAside: (row: WrittenRow) => void, faults: (string | undefined)[]): InputOptions {
  return {
    arrayField: 'issues',
    allowMissingArray: true,
    followsRecords: true,
    skipBadRows: true,
    recordBytesMax: parser.storesWholeRecords ? async () => 2 ** 24 : undefined,
    onLargeValue: (error) => void faults.push(error.message),
    onBadRow(error, row) {
      faults.push(error.rowFault)
      if (row !== undefined) setAside(row)
    },
  }
}

export function asWritten({ row, place }: InputRecord): Uint8Array[] {
  if (row === undefined) return []
  if (row.mayJoinRows) throw new InputError(`${place} may be several rows`, { rowFault: 'a stray quotation mark' })
  const { header, delimiter, repeatedColumns }: WrittenTable = row.table
  return header === undefined || repeatedColumns !== undefined || delimiter.length > 1 ? [row.bytes] : [header, row.bytes]
}

// A program's own tests build this record.
export function recordOf(bytes: Uint8Array): InputRecord {
  const table: WrittenTable = { header: undefined, delimiter: ',', repeatedColumns: undefined }
  return { payload: bytes, place: 'line 1', isRow: true, row: { table, bytes, mayJoinRows: false } }
}
