/** Reports a problem that belongs to no call. */
export function warn(message: string): void {
  process.emitWarning(message, { code: 'GOETHE_SHARED_LOG' })
}
