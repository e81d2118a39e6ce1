import { EventLog } from 'goethe/core'
import { Global, Module } from '@nestjs/common'
import { openLog, stopping } from './open-log.mjs'

//#region
@Global()
@Module({ providers: [{ provide: EventLog, useFactory: openLog }], exports: [EventLog] })
export class LogModule {
  constructor(private readonly log: EventLog) {}
  beforeApplicationShutdown = () => stopping.abort()
  onApplicationShutdown = () => this.log.close() // after the last response
}
//#endregion
