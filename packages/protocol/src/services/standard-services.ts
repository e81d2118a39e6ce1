/** The services that gRPC defines for every server: health and reflection. */
import type { MessageShape } from '@bufbuild/protobuf'
import {
  Health,
  HealthCheckResponseSchema,
  HealthListResponseSchema,
  HealthCheckResponse_ServingStatus as ServingStatus,
} from '../gen/grpc/health/v1/health_pb.js'
import {
  ServerReflection,
  type ServerReflectionRequest,
  type ServerReflectionResponse,
} from '../gen/grpc/reflection/v1/reflection_pb.js'
import { methodOf } from './service.js'

export { HealthCheckResponseSchema, HealthListResponseSchema, ServingStatus }
export type HealthCheckResponse = MessageShape<typeof HealthCheckResponseSchema>
export type { ServerReflectionRequest, ServerReflectionResponse }

/** The methods of grpc.health.v1.Health. */
export const healthMethods = {
  check: methodOf(Health.method.check),
  watch: methodOf(Health.method.watch),
  list: methodOf(Health.method.list),
} as const

const reflection = methodOf(ServerReflection.method.serverReflectionInfo)

/** The one method of grpc.reflection, in both versions of the package. */
export const reflectionMethods = {
  v1: reflection,
  v1alpha: {
    ...reflection,
    path: '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo',
  },
} as const
