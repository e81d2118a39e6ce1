import { type DescFile, toBinary } from '@bufbuild/protobuf'
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt'
import { file_goethe_v1_cluster } from '../gen/goethe/v1/cluster_pb.js'
import { file_goethe_v1_event_log } from '../gen/goethe/v1/event_log_pb.js'
import { file_grpc_health_v1_health } from '../gen/grpc/health/v1/health_pb.js'
import { file_io_typusomega_goethe_goethe } from '../gen/io/typusomega/goethe/goethe_pb.js'

/** The proto files of the services that a server offers, without their imports. */
export function servedFiles({ legacy = false }: { legacy?: boolean } = {}): DescFile[] {
  const files = [file_goethe_v1_event_log, file_goethe_v1_cluster, file_grpc_health_v1_health]
  return legacy ? [...files, file_io_typusomega_goethe_goethe] : files
}

/** Returns files with all their imports; each file comes after its imports. */
export function withImports(files: readonly DescFile[]): DescFile[] {
  const all = new Set<DescFile>()
  const add = (file: DescFile): void => {
    for (const imported of file.dependencies) add(imported)
    all.add(file)
  }
  for (const file of files) add(file)
  return [...all]
}

/** Encodes a file as google.protobuf.FileDescriptorProto. */
export function descriptorOf({ proto }: DescFile): Uint8Array {
  return toBinary(FileDescriptorProtoSchema, proto)
}
