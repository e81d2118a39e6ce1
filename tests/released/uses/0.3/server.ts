import { type Config, defaultConfig, runUntilSignal, startServer } from '@goethe/server'

export async function serve(): Promise<Error | undefined> {
  const config: Config = {
    ...defaultConfig(),
    durability: 'bucket',
    holdScheduled: true,
    format: { hold: true, allow: ['schedules'] },
    bucket: {
      url: 's3://company/orders',
      endpoint: undefined,
      region: undefined,
      intervalMs: 1000,
      historyMs: 86_400_000,
      takeOver: false,
      replica: false,
    },
  }
  const server = await startServer(config)
  await runUntilSignal(server)
  return server.stopped
}
