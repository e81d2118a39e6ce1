import { create, createFileRegistry, fromBinary } from '@bufbuild/protobuf'
import { FileDescriptorProtoSchema, FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt'
import { expect, it } from 'vitest'
import { descriptorOf, servedFiles, withImports } from './file-descriptors.js'

// The registry is as strict as many tools: it accepts only complete names.
it('describes all services in full, each file behind those that it imports', () => {
  const file = withImports(servedFiles({ legacy: true })).map((one) =>
    fromBinary(FileDescriptorProtoSchema, descriptorOf(one)),
  )
  const registry = createFileRegistry(create(FileDescriptorSetSchema, { file }))
  for (const name of [
    'goethe.v1.EventLog',
    'grpc.health.v1.Health',
    'io.typusomega.goethe.Goethe',
  ]) {
    expect(registry.getService(name)?.methods.length).toBeGreaterThan(0)
  }
})
