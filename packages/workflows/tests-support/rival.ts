import type { BasicLogApi } from '@goethe/core'

/** A log whose consumers have other names. Its worker gets every wake-up too, as if the leases had failed. */
export function asRival(log: BasicLogApi): BasicLogApi {
  return replacing(log, {
    consumer: (topics, name, options) => log.consumer(topics, `${name}-rival`, options),
  })
}

export function replacing(log: BasicLogApi, methods: Partial<BasicLogApi>): BasicLogApi {
  return new Proxy(log, {
    get(target, name) {
      const member: unknown = Reflect.get(methods, name) ?? Reflect.get(target, name)
      return typeof member === 'function' ? (member.bind(target) as unknown) : member
    },
  })
}
