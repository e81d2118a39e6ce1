import { AjvCompiler } from '@fastify/ajv-compiler'

type Compile = ReturnType<ReturnType<typeof AjvCompiler>>

/** Equal schemas share a validator, across routes and the servers of a process. */
const validators = new Map<string, ReturnType<Compile>>()
const compilerFor = AjvCompiler()

/**
 * Compiles the schema of a route at its first request. To compile all of them took a sixth of the
 * time in which a server starts.
 */
export const buildLazyValidator: ReturnType<typeof AjvCompiler> = (schemas, options) => {
  const compile = (route: Parameters<Compile>[0]): ReturnType<Compile> => {
    const key = JSON.stringify([schemas, options, (route as { schema: unknown }).schema])
    return validators.getOrInsertComputed(key, () => compilerFor(schemas, options)(route))
  }
  return (route) => {
    let validate: ReturnType<Compile> | undefined
    const lazily = (data: unknown) => {
      validate ??= compile(route)
      const result: unknown = validate(data)
      return result === false ? { error: validate.errors } : result
    }
    return lazily as ReturnType<Compile>
  }
}
