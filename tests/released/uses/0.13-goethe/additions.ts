import { type DeleteTopicArgument, type LogEventName, type RetryNowOptions, type RetryNowResult, connect, openLog } from 'goethe'
import { type PostgresLogEmitter, openPostgresLog } from 'goethe/postgres'
import { connect as connectOverHttp } from 'goethe/web'

// Each overload of `openLog` returns a log that has the method.
export async function retryEverywhere(directory: string, url: string, options: RetryNowOptions): Promise<RetryNowResult[]> {
  return [
    await (await openLog(directory)).retryNow('orders', 'webhooks', options),
    await (await openLog(directory, { shared: true })).retryNow('orders', 'webhooks', options),
    await (await openLog(directory, { bucket: 's3://logs/shop' })).retryNow('orders', 'webhooks', options),
    await (await openPostgresLog(url)).retryNow('orders', 'webhooks', options),
    await connect(url).retryNow('orders', 'webhooks', options),
    await connectOverHttp(url).retryNow('orders', 'webhooks', options),
  ]
}

export async function clear(directory: string, argument: DeleteTopicArgument, name: LogEventName): Promise<void> {
  await using log = await openLog(directory)
  await log.deleteTopic('cart-1', argument)
  await Promise.all(['cart-2', 'cart-3'].map(log.deleteTopic, log))
  log.removeAllListeners(name)
}

export const emitterAt = (url: string): Promise<PostgresLogEmitter> => openPostgresLog(url)
