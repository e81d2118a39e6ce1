import { packageConfig } from '../../build-settings/package-config.ts'

const entry = {
  cloudevents: 'src/cloudevents/index.ts',
  'event-stream': 'src/event-stream/index.ts',
  schemas: 'src/schemas/index.ts',
  opentelemetry: 'src/opentelemetry/index.ts',
}

export default packageConfig(entry, { portable: true })
