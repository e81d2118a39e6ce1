/**
 * The disk operations for the small files beside the journal. They are an interface
 * so that tests can cut the power, fill the disk or flip a bit.
 */

/** An open file. Positions and lengths are bytes. */
export interface DiskFile {
  size(): Promise<number>
  /** Reads up to `length` bytes; fewer at the end of the file. */
  read(position: number, length: number): Promise<Uint8Array>
  /** Writes the parts one after the other, as one write. */
  write(position: number, parts: readonly Uint8Array[]): Promise<void>
  /** Resolves when the written data and the file's length would survive a loss of power. */
  sync(): Promise<void>
  close(): Promise<void>
}

/** One directory. */
export interface Disk {
  /** Returns the names of the files. */
  list(): Promise<string[]>
  /** Opens a file for reading and writing. With `create` it makes a new, empty one. */
  open(name: string, create?: boolean): Promise<DiskFile>
  /** Renames a file, and atomically replaces a file that has the new name. */
  rename(from: string, to: string): Promise<void>
  remove(name: string): Promise<void>
  /** Resolves when the creation, renaming and removal of files would survive a loss of power. */
  syncDirectory(): Promise<void>
}
