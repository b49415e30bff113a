import { z } from 'zod'
import { isOpenPath } from '#lib/http/gate/open-paths'
import type { Files, Operation, Refusals } from '#lib/http/handler/api-operation'
import { bodyLimitOf } from '#lib/http/handler/body-limit'
import { problemType } from '#lib/http/response/problem-response'
import { describeAccess, securitySchemes } from './api-access.ts'

// Not translated in this file: the API’s document is English.

type Json = Record<string, unknown>

const jsonType = 'application/json'

const problemSchema = {
  type: 'object',
  description:
    'An error (RFC 9457). `detail` is a message for people, and `title` repeats it. `code` is stable. `fields` has messages by field.',
  properties: {
    type: { const: 'about:blank' },
    title: { type: 'string' },
    detail: { type: 'string' },
    status: { type: 'integer' },
    code: { type: 'string' },
    fields: { type: 'object', additionalProperties: { type: 'array', items: { type: 'string' } } },
    pressToken: {
      type: 'string',
      description:
        'Comes with the code `one-more-press`: too many requests are unconfirmed, so this one had no effect. Repeat it with this field added, without waiting.',
    },
  },
  required: ['type', 'title', 'detail', 'status', 'code'],
  additionalProperties: false,
}

const pressTokenField = {
  type: 'string',
  description: 'From the refusal `one-more-press`. It lets a request with the same path and values pass, for an hour.',
}

/** Converts a schema. Its parts that have an `id` in their metadata become references, and are returned as `named`. */
function toJsonSchema(schema: z.ZodType, io: 'input' | 'output'): { json: Json; named: Json } {
  const text = JSON.stringify(z.toJSONSchema(schema, { io, unrepresentable: 'any' }))
  const {
    $schema: _dialect,
    $defs: named = {},
    ...json
  } = JSON.parse(text.replaceAll('"#/$defs/', '"#/components/schemas/'))
  return { json, named }
}

/** The named schemas in an operation's successful responses. */
function namedSchemasOf({ answers }: Operation): Json[] {
  return Object.values(answers)
    .flatMap((answer) => Object.values(mediaTypesOf(answer)))
    .flatMap((schema) => (schema === 'text' ? [] : [toJsonSchema(schema, 'output').named]))
}

/** The generic error codes of an operation. They follow from its declaration, such as 413 if it takes a body. */
function commonErrorCodesOf({ path, params, query, body, form, method, byToken, anyOrigin }: Operation): Refusals {
  const writes = method !== 'GET'
  const needsMember = !isOpenPath(path.replaceAll(/[{}]/g, ''))
  return {
    400: ['malformed-address', ...(writes ? ['no-action'] : []), ...(body ? ['malformed-body'] : [])],
    403: ['proxied', ...(writes && !anyOrigin ? ['foreign-origin'] : [])],
    ...(params && { 404: ['not-found'] }),
    ...(body && { 413: ['body-too-large'], 415: form ? ['unsupported-body'] : ['json-only', 'unsupported-body'] }),
    ...((body || query) && { 422: ['invalid'] }),
    ...(needsMember && { 401: ['members-only', 'bad-token'] }),
    ...((form || byToken) && { 429: ['too-many'] }),
    503: ['unavailable'],
  }
}

function errorCodesOf(operation: Operation): Map<number, string[]> {
  const all = new Map<number, string[]>()
  for (const refusals of [commonErrorCodesOf(operation), operation.refusals ?? {}])
    for (const [status, codes] of Object.entries(refusals))
      all.set(Number(status), [...new Set([...(all.get(Number(status)) ?? []), ...codes])])
  return all.set(421, ['foreign-host'])
}

/** The OpenAPI content of the HTML page that a browser gets when its form is rate-limited. */
const waitPage = { 'text/html': { schema: { type: 'string' } } }

function mediaTypesOf(answer: z.ZodType | 'stream' | Files): Files['files'] {
  if (answer === 'stream') return { 'text/event-stream': 'text' }
  return 'files' in answer ? answer.files : { [jsonType]: answer }
}

function responsesOf(operation: Operation): Json {
  const responses: Record<string, { description: string; headers?: Json; content?: Json }> = {}
  for (const [status, answer] of Object.entries(operation.answers)) {
    const content = Object.entries(mediaTypesOf(answer)).map(([type, of]) => {
      return [type, { schema: of === 'text' ? { type: 'string' } : toJsonSchema(of, 'output').json }] as const
    })
    responses[status] = { description: 'Done.', content: Object.fromEntries(content) }
  }
  if (operation.form || operation.redirects)
    responses['303'] = {
      description: operation.form
        ? 'The answer to a plain form, after success or an error: the next page.'
        : 'Redirects to the next page.',
      headers: { Location: { required: true, schema: { type: 'string' } } },
    }
  for (const [status, codes] of errorCodesOf(operation)) {
    const schema = { allOf: [{ $ref: '#/components/schemas/Problem' }, { properties: { code: { enum: codes } } }] }
    const existing = responses[status] ?? { description: 'Refused.' }
    const wait = status === 429 || status === 503
    responses[status] = {
      ...existing,
      ...(wait && { headers: { 'Retry-After': { required: true, schema: { type: 'string', pattern: '^[0-9]+$' } } } }),
      content: { ...existing.content, ...(operation.form && wait && waitPage), [problemType]: { schema } },
    }
  }
  return responses
}

function parametersOf(schema: z.ZodType, place: 'path' | 'query'): Json[] {
  const { properties = {}, required = [] } = toJsonSchema(schema, 'input').json as {
    properties?: Record<string, Json>
    required?: string[]
  }
  // Move the description from the schema to the parameter, since API viewers show only the parameter's.
  return Object.entries(properties).map(([name, { description, ...rest }]) => ({
    name,
    in: place,
    ...(description !== undefined && { description }),
    required: required.includes(name),
    schema: rest,
  }))
}

function openApiRequestBodyOf({ body, form, refusals, examples = [] }: Operation & { body: z.ZodType }): Json {
  const schema = toJsonSchema(body, 'input').json
  if (refusals?.[429]?.includes('one-more-press'))
    schema.properties = { ...(schema.properties as Json | undefined), pressToken: pressTokenField }

  const named = Object.fromEntries(examples.map((value, at) => [`example${at + 1}`, { value }]))
  return {
    description: `Up to ${Math.floor(bodyLimitOf(body) / 1024)} KB.`,
    required: true,
    content: {
      [jsonType]: { schema, examples: named },
      ...(form && { 'application/x-www-form-urlencoded': { schema } }),
    },
  }
}

function openApiOperationOf(operationId: string, one: Operation): Json {
  const { params, query, body } = one
  return {
    operationId,
    tags: [one.tag],
    summary: one.summary,
    ...describeAccess(one),
    parameters: [...(params ? parametersOf(params, 'path') : []), ...(query ? parametersOf(query, 'query') : [])],
    ...(body && { requestBody: openApiRequestBodyOf({ ...one, body }) }),
    responses: responsesOf(one),
  }
}

/** The OpenAPI 3.1 document of these operations, generated from the schemas that their handlers validate with. */
export function makeOpenApiDocument(operations: Readonly<Record<string, unknown>>): Json {
  const all = Object.entries(operations).filter((pair): pair is [string, Operation] => isOperation(pair[1]))
  const paths: Record<string, Json> = {}
  for (const [name, one] of all)
    paths[one.path] = { ...paths[one.path], [one.method.toLowerCase()]: openApiOperationOf(name, one) }
  return {
    openapi: '3.1.1',
    info: {
      title: 'Quorum',
      version: '1',
      description:
        'Events, RSVPs by email, and live boards of a meetup community. Programs send JSON. They are identified by the cookies from signing in and joining a board, and need no CSRF token. Each operation says who may call it, and whether an access token works instead.',
      license: { name: 'MIT', identifier: 'MIT' },
    },
    servers: [{ url: '/' }],
    tags: [...new Set(all.map(([, { tag }]) => tag))].map((name) => ({ name })),
    paths,
    components: {
      schemas: Object.assign({ Problem: problemSchema }, ...all.flatMap(([, one]) => namedSchemasOf(one))),
      securitySchemes: securitySchemes(),
    },
  }
}

export function isOperation(value: unknown): value is Operation {
  return typeof value === 'object' && value !== null && 'answers' in value && 'path' in value
}
