import { globSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { describe, expect, it } from 'vitest'
import { z } from 'zod'
import { clearGuestCookie } from '#domains/board/context/guest-cookie'
import { makeSeatCookie } from '#lib/auth/seat-cookie'
import { sessionCookie } from '#lib/auth/session'
import { type Handler, operation } from '#lib/http/handler/api-operation'
import { handleForm } from '#lib/http/handler/handle-form'
import { handle } from '#lib/http/handler/handle-json-route'
import { isOperation, makeOpenApiDocument } from '#lib/http/openapi/openapi'
import { allowedMethodsOf } from '#lib/http/server/check-request'
import { ok } from '#lib/result'
import { operationsOf } from '#tests/support/network/openapi-document'
import { servedDocument } from '#tests/unit/http/served-document'

const load = async (file: string) => (await import(pathToFileURL(resolve(file)).href)) as Record<string, Handler>
const document = await servedDocument()

const routes = globSync('app/api/**/route.ts').filter((file) => !file.includes('[[...'))
const handlers = await Promise.all(
  routes.map(async (file) => {
    const path = `/${file.replace(/^app\/|\/route\.ts$/g, '').replace(/\[(\w+)\]/g, '{$1}')}`
    const methods = Object.entries(await load(file)).filter(([name]) => /^[A-Z]+$/.test(name))
    return methods.map(([method, handler]) => ({ file, path, method, operation: handler.operation }))
  }),
)
const declared = await Promise.all(globSync('lib/**/api{,-*}.ts').map(load))
// The pure file of a small subject exports its rules and schemas too.
const operations = new Set<unknown>(declared.flatMap((module) => Object.values(module)).filter(isOperation))

describe('the document of the API', () => {
  it('is built from the operations that handlers validate with', () => {
    const stray = handlers.flat().filter((handler) => !operations.has(handler.operation))
    const hint = 'declare an operation() in lib/domains/<domain>/api.ts and hand it to handle or handleForm'
    expect(stray.map(({ file, method }) => `${method} of ${file}: ${hint}`)).toEqual([])
  })

  it('has the method and path under which Next finds the handler', () => {
    const wrong = handlers
      .flat()
      .filter(({ operation: one, method, path }) => one?.method !== method || one.path !== path)
    expect(wrong.map(({ file, operation: one }) => `${file} is not ${one?.method} ${one?.path}`)).toEqual([])
  })

  it('contains every declared operation and no other', () => {
    const known = Object.entries(document.paths).flatMap(([path, methods]) =>
      Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
    )
    const served = handlers.flat().map(({ method, path }) => `${method} ${path}`)
    const hint = 'app/api/openapi.json/route.ts gathers every lib/domains/<domain>/**/api*.ts'
    expect(known.toSorted(), hint).toEqual(served.toSorted())
    expect(operations.size).toBe(served.length)
  })

  it('has only methods that the server lets through', () => {
    expect(handlers.flat().filter(({ method, path }) => !allowedMethodsOf(path).includes(method))).toEqual([])
  })

  it('refers to every named schema, and to no other', () => {
    const names = ['Board', 'Event', 'Guest', 'Problem', 'Topic']
    const references = JSON.stringify(document).matchAll(/"\$ref":"([^"]*)"/g)

    expect(Object.keys(document.components.schemas).toSorted()).toEqual(names)
    expect(new Set(references.map(([, to]) => to))).toEqual(
      new Set(names.map((name) => `#/components/schemas/${name}`)),
    )
  })

  it.each([
    ['/api/events', 'Event'],
    ['/api/events/{slug}', 'Event'],
    ['/api/organize/events/{eventId}/guests', 'Guest'],
    ['/api/boards/{boardId}', 'Board'],
  ])('answers %s with the named schema %s', (path, name) => {
    expect(JSON.stringify(document.paths[path]?.get?.responses[200])).toContain(`"#/components/schemas/${name}"`)
  })

  it('gives every operation credentials that it defines, and defines no others', () => {
    const all = operationsOf(document)
    const used = all.flatMap(({ security = [] }) => security.flatMap(Object.keys))

    expect(all.filter(({ security }) => !security?.length)).toEqual([])
    expect(new Set(used)).toEqual(new Set(Object.keys(document.components.securitySchemes)))
  })

  it('names the cookies that the site sets', async () => {
    const { session, boardGuest, seat } = document.components.securitySchemes
    const boardId = crypto.randomUUID()
    const claim = { rsvpId: boardId, generation: 0, opensCall: true, browser: null }
    const seatCookie = makeSeatCookie({ id: boardId, endsAt: new Date() }, claim)
    const lines = [await sessionCookie(boardId), clearGuestCookie(boardId), seatCookie]

    expect([session, boardGuest, seat].map((scheme) => scheme?.name?.replace('{boardId}', boardId))).toEqual(
      lines.map((line) => line.split('=')[0]),
    )
  })

  it('says where `boardId` comes from, and that boards ignore an access token', () => {
    const onBoards = operationsOf(document).filter(({ path }) => path.includes('{boardId}'))

    expect(onBoards).toHaveLength(8)
    for (const { parameters, description } of onBoards) {
      expect(parameters[0]).toMatchObject({
        name: 'boardId',
        description: expect.stringContaining('`id` of the event'),
      })
      expect(description).toContain('An access token is ignored.')
    }
  })
})

it('refuses an operation that does not match its wrapper', () => {
  const usual = { path: '/api/x', method: 'POST', tag: 'a', summary: 'b', body: z.object({}), answers: {} } as const
  expect(() => handle(operation({ ...usual, form: true }), async () => ok({}))).toThrow('use handleForm')
  const form = { name: 'x', back: () => '/' }
  expect(() => handleForm(operation(usual), form, async () => ok({ to: '/' }))).toThrow('for handleForm')
})

it('includes schemas, examples and codes', () => {
  const one = operation({
    method: 'POST',
    path: '/api/cups/{id}',
    tag: 'cups',
    summary: 'Fills a cup.',
    params: z.object({ id: z.uuid() }),
    body: z.object({ kind: z.enum(['tea', 'coffee']) }),
    examples: [{ kind: 'tea' }],
    answers: { 200: z.strictObject({ full: z.boolean() }) },
    refusals: { 409: ['already-full'], 429: ['too-many'] },
  })
  expect(makeOpenApiDocument({ fillCup: one, refusals: {} })).toMatchObject({
    openapi: '3.1.1',
    tags: [{ name: 'cups' }],
    paths: {
      '/api/cups/{id}': {
        post: {
          operationId: 'fillCup',
          parameters: [{ name: 'id', in: 'path', required: true, schema: { format: 'uuid' } }],
          requestBody: {
            content: {
              'application/json': {
                schema: { properties: { kind: { enum: ['tea', 'coffee'] } } },
                examples: { example1: { value: { kind: 'tea' } } },
              },
            },
          },
          responses: {
            200: { content: { 'application/json': { schema: { required: ['full'], additionalProperties: false } } } },
            409: {
              content: {
                'application/problem+json': {
                  schema: { allOf: [{}, { properties: { code: { enum: ['already-full'] } } }] },
                },
              },
            },
            429: { headers: { 'Retry-After': {} } },
          },
        },
      },
    },
  })
})

it.each<[string, z.ZodType]>([
  ['a plain field', z.string().describe('The size.')],
  ['a field that is made optional afterwards', z.string().describe('The size.').optional()],
  ['a field with a default', z.string().default('tall').describe('The size.')],
  ['a field that is refined afterwards', z.string().describe('The size.').min(1).refine(Boolean)],
  ['a field that is transformed afterwards', z.string().describe('The size.').transform(Number)],
  ['a transformed field', z.string().transform(Number).describe('The size.')],
  ['a preprocessed field', z.preprocess(String, z.string()).describe('The size.')],
  ['a nullable field', z.string().nullable().describe('The size.')],
])('includes the description of %s', (_name, size) => {
  const cup = z.object({ size })
  const schemas = { params: cup, query: cup, body: cup, answers: { 200: z.object({ size: size.describe('Served.') }) } }
  const fill = operation({ method: 'POST', path: '/api/{size}', tag: 'cups', summary: 'Fills a cup.', ...schemas })
  const described = (description: string) => ({
    content: { 'application/json': { schema: { properties: { size: { description } } } } },
  })
  expect(makeOpenApiDocument({ fill }).paths).toMatchObject({
    '/api/{size}': {
      post: {
        parameters: [{ description: 'The size.' }, { description: 'The size.' }],
        requestBody: described('The size.'),
        responses: { 200: described('Served.') },
      },
    },
  })
})
