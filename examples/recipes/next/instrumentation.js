export async function register() {
  if (process.env.NEXT_RUNTIME === 'nodejs') {
    const { stopping } = await import('./open-log.mjs')
    process.once('SIGTERM', () => stopping.abort())
  }
}
