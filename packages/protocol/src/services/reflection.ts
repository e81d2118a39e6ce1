import {
  type DescFile,
  type MessageInitShape,
  type Registry,
  create,
  createRegistry,
} from '@bufbuild/protobuf'
import { descriptorOf, withImports } from './file-descriptors.js'
import {
  type ServerReflectionRequest,
  type ServerReflectionResponse,
  ServerReflectionResponseSchema,
} from '../gen/grpc/reflection/v1/reflection_pb.js'
import { grpcStatus } from '../errors/error-status.js'

type Answer = NonNullable<
  MessageInitShape<typeof ServerReflectionResponseSchema>['messageResponse']
>

/** Answers requests of gRPC's reflection service about the services of the given proto files. */
export class Reflection {
  readonly #services: string[]
  readonly #files: readonly DescFile[]
  readonly #registry: Registry

  constructor(files: readonly DescFile[]) {
    this.#services = files.flatMap(({ services }) => services.map(({ typeName }) => typeName))
    this.#files = withImports(files)
    this.#registry = createRegistry(...this.#files)
  }

  answer(request: ServerReflectionRequest): ServerReflectionResponse {
    return create(ServerReflectionResponseSchema, {
      validHost: request.host,
      originalRequest: request,
      messageResponse: this.#answerTo(request.messageRequest),
    })
  }

  #answerTo(question: ServerReflectionRequest['messageRequest']): Answer {
    switch (question.case) {
      case 'listServices':
        return {
          case: 'listServicesResponse',
          value: { service: this.#services.map((name) => ({ name })) },
        }
      case 'fileByFilename':
        return answerWith(this.#files.find(({ proto }) => proto.name === question.value))
      case 'fileContainingSymbol':
        return answerWith(this.#fileOf(question.value))
      // The files have no extensions.
      case 'fileContainingExtension':
      case 'allExtensionNumbersOfType':
        return notFound('There are no extensions')
      case undefined:
        return errorOf(grpcStatus.invalidArgument, 'The request is empty')
    }
  }

  /** Finds the file of a message, enum or service, or of one of its methods, fields or values. */
  #fileOf(symbol: string): DescFile | undefined {
    const parent = symbol.slice(0, Math.max(symbol.lastIndexOf('.'), 0))
    return (this.#registry.get(symbol) ?? this.#registry.get(parent))?.file
  }
}

function answerWith(file: DescFile | undefined): Answer {
  if (file === undefined) return notFound('No served proto file has this name or symbol')
  // The requested file comes first: some clients take the first file as the answer, and the others
  // as its imports.
  const fileDescriptorProto = withImports([file]).reverse().map(descriptorOf)
  return { case: 'fileDescriptorResponse', value: { fileDescriptorProto } }
}

function notFound(errorMessage: string): Answer {
  return errorOf(grpcStatus.notFound, errorMessage)
}

function errorOf(errorCode: number, errorMessage: string): Answer {
  return { case: 'errorResponse', value: { errorCode, errorMessage } }
}
