import { peerModule } from '../src/stores/peer-module'

/** The parts of grpc-js that the benchmark uses. It has its own copy among the peers. */
interface GrpcModule {
  Server: new () => GrpcServer
  ServerCredentials: { createInsecure(): unknown }
}

interface GrpcServer {
  addService(service: object, implementation: object): void
  bindAsync(
    address: string,
    credentials: unknown,
    callback: (error: Error | null, port: number) => void,
  ): void
  tryShutdown(callback: () => void): void
}

export const grpc = () => peerModule<GrpcModule>('@grpc/grpc-js')
