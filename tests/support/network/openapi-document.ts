/** The parts of JSON Schema that the generator reads. */
export type Schema = {
  type?: string | string[]
  const?: unknown
  enum?: unknown[]
  anyOf?: Schema[]
  oneOf?: Schema[]
  properties?: Record<string, Schema>
  required?: string[]
  items?: Schema
  format?: string
  minimum?: number
  maximum?: number
  maxLength?: number
}

type Content = Record<string, { schema: Schema; examples?: Record<string, { value: object }> }>
type Response = { headers?: Record<string, unknown>; content?: Content }

/** An operation with its method and path. */
export type Operation = {
  method: string
  path: string
  operationId: string
  description: string
  parameters: { name: string; in: 'path' | 'query'; required: boolean; schema: Schema }[]
  requestBody?: { content: Content }
  security?: object[]
  responses: Record<string, Response>
}

export type Document = {
  openapi: string
  paths: Record<string, Record<string, Omit<Operation, 'method' | 'path'>>>
  components: { schemas: object; securitySchemes: Record<string, { name?: string }> }
}

/** All operations of a document. */
export function operationsOf(document: Document): Operation[] {
  return Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, rest]) => ({ ...rest, method: method.toUpperCase(), path })),
  )
}
