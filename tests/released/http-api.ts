import type { Promises } from './promises.js'

/** The parts of JSON Schema that this file uses. */
interface Schema {
  properties?: Record<string, Schema>
  required?: string[]
  items?: Schema
  anyOf?: Schema[]
  oneOf?: Schema[]
  enum?: string[]
}

type Content = Record<string, { schema?: Schema }>

interface Operation {
  parameters?: { in: string; name: string; required?: boolean; schema: Schema }[]
  requestBody?: { required?: boolean; content: Content }
  responses: Record<string, { content?: Content }>
  'x-other-content'?: Content
}

/**
 * Returns the routes of an OpenAPI document, with their parameters and the fields of requests and
 * answers.
 */
export function promisesOfOpenApi(document: {
  paths: Record<string, Record<string, Operation>>
}): Promises {
  return Object.entries(document.paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) => {
      const route = `${method.toUpperCase()} ${path}`
      const parameters = (operation.parameters ?? []).flatMap((parameter) => {
        const line = `${route} ${parameter.in}:${parameter.name}`
        const values = (parameter.schema.enum ?? []).map((value) => `${line}=${value}`)
        return [line, ...(parameter.required ? [`needs ${line}`] : []), ...values]
      })
      const requests = fieldsOf(`${route} body`, operation.requestBody?.content, 'request')
      const answers = Object.entries(operation.responses).flatMap(([status, { content }]) =>
        fieldsOf(`${route} ${status}`, content, 'answer'),
      )
      const others = fieldsOf(`${route} 200`, operation['x-other-content'], 'answer')
      return [route, ...parameters, ...requests, ...answers, ...others]
    }),
  )
}

function fieldsOf(place: string, content: Content = {}, side: 'request' | 'answer'): Promises {
  return Object.entries(content).flatMap(([type, { schema }]) => [
    `${place}:${type}`,
    ...fieldsBelow(`${place}:${type}`, schema, side),
  ])
}

function fieldsBelow(
  place: string,
  schema: Schema | undefined,
  side: 'request' | 'answer',
): Promises {
  if (schema === undefined) return []
  const { properties = {}, required = [], items, anyOf = [], oneOf = [] } = schema
  const fields = Object.entries(properties).flatMap(([name, value]) => {
    const line = `${place}.${name}`
    // Callers rely on required fields of an answer, and must send required fields of a request.
    const always = side === 'answer' ? `${line} always` : `needs ${line}`
    return [line, ...(required.includes(name) ? [always] : []), ...fieldsBelow(line, value, side)]
  })
  const elements =
    items === undefined ? [] : [`${place}[]`, ...fieldsBelow(`${place}[]`, items, side)]
  const choices = [...anyOf, ...oneOf].flatMap((choice) => fieldsBelow(place, choice, side))
  return [...fields, ...elements, ...choices]
}
