import type { z } from 'zod'
import { actorOfToken, bearerToken } from '#lib/auth/access-token'
import { type Actor, isOrganizer, visitor } from '#lib/auth/actor'
import { actorOfCookieHeader } from '#lib/auth/session'
import { isOutage, outageMessage } from '#lib/db/outage'
import { env } from '#lib/env'
import { ownOrigins, passesOriginCheck } from '#lib/http/origin-check'
import { limitApiRequestsPerToken } from '#lib/http/rate-limits'
import { requireRequestContext } from '#lib/http/request-context'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { withErrorPage } from '#lib/http/response/error-and-redirect-pages'
import { problemResponse, problemType, serializeProblemJson } from '#lib/http/response/problem-response'
import { log } from '#lib/log'
import { fail, ok, organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import type { Handler, JsonAnswer, Operation } from './api-operation.ts'
import { bodyLimitOf, largestTextBody } from './body-limit.ts'
import { parse } from './parse-with-schema.ts'
import { bodyKind, readBody } from './read-request-body.ts'

type Schema = z.ZodType | undefined

export type SchemaOutput<S extends Schema> = S extends z.ZodType ? z.output<S> : undefined

export type ApiCall<P extends Schema, Q extends Schema, B extends Schema> = {
  actor: Actor
  request: ApiRequest
  address: string
  params: SchemaOutput<P>
  query: SchemaOutput<Q>
  body: SchemaOutput<B>
}

/** Refuses state-changing requests from other sites (CSRF), for everything under /api without `anyOrigin`. */
export function checkOrigin(request: ApiRequest): Result<null> {
  if (request.method === 'GET' || request.method === 'HEAD') return ok(null)
  const header = (name: string) => request.headers.get(name)
  if (passesOriginCheck(header, ownOrigins(env().mode, env().siteUrl, header('host')))) return ok(null)
  return fail('forbidden', 'foreign-origin', t('This request came from another site, so we didn’t act on it.'))
}

/** Validates the route's parameters. Invalid ones are answered with 404. */
export async function checkParams<P extends Schema>(
  schema: P,
  given: Promise<unknown>,
): Promise<Result<SchemaOutput<P>>> {
  const parsed = parseIfSchemaGiven(schema, await given)
  return parsed.ok ? parsed : fail('not-found', 'not-found', t('We can’t find that page.'))
}

export function parseIfSchemaGiven<S extends Schema>(schema: S, data: unknown): Result<SchemaOutput<S>> {
  return (schema ? parse(schema, data) : ok(undefined)) as Result<SchemaOutput<S>>
}

async function readAndValidateJsonBody<B extends Schema>(
  request: ApiRequest,
  schema: B,
  actor: Actor,
): Promise<Result<SchemaOutput<B>>> {
  if (!schema) return parseIfSchemaGiven(schema, null)
  if (bodyKind(request) !== 'json') return fail('unsupported', 'json-only', t('Please send application/json.'))

  // Refuse before reading, so that not everyone can make the server hold a large body in memory.
  const limit = bodyLimitOf(schema)
  if (limit > largestTextBody && !isOrganizer(actor)) return organizersOnly(t('Only organizers can upload files.'))

  const data = await readBody(request, 'json', limit)
  return data.ok ? parseIfSchemaGiven(schema, data.value) : data
}

export function badTokenError(): ReturnType<typeof fail> {
  return fail('unauthenticated', 'bad-token', t('This access token doesn’t work. It may have been revoked.'))
}

/** Identifies the caller by their access token, or else by their session. */
async function identifyCaller({ identify, byToken }: Pick<Operation, 'identify' | 'byToken'>, request: ApiRequest) {
  const token = byToken ? bearerToken(request.headers.get('authorization')) : null
  if (token === null) return ok(identify === false ? visitor : await actorOfCookieHeader(request.headers.get('cookie')))
  const actor = await actorOfToken(token)
  if (actor?.kind !== 'member') return badTokenError()
  const limited = await limitApiRequestsPerToken(actor.sessionId)
  return limited.ok ? ok(actor) : limited
}

const jsonHeaders = new Map(Object.entries({ 'cache-control': 'no-store', 'content-type': 'application/json' }))

async function handleRequest<P extends Schema, Q extends Schema, B extends Schema>(
  spec: Pick<Operation<P, Q, B>, 'params' | 'query' | 'body' | 'identify' | 'byToken' | 'anyOrigin' | 'status'>,
  work: (call: ApiCall<P, Q, B>) => Promise<Result<unknown> | Response>,
  request: ApiRequest,
  given: Promise<unknown>,
): Promise<Response | JsonAnswer> {
  const origin = spec.anyOrigin ? ok(null) : checkOrigin(request)
  if (!origin.ok) return problemResponse(origin.failure)
  const params = await checkParams(spec.params as P, given)
  if (!params.ok) return problemResponse(params.failure)
  const url = new URL(request.url)
  const query = parseIfSchemaGiven(spec.query as Q, Object.fromEntries(url.searchParams))
  if (!query.ok) return problemResponse(query.failure)
  const caller = await identifyCaller(spec, request)
  if (!caller.ok) return problemResponse(caller.failure)
  const body = await readAndValidateJsonBody(request, spec.body as B, caller.value)
  if (!body.ok) return problemResponse(body.failure)
  const { address } = requireRequestContext()
  const done = await work({
    actor: caller.value,
    request,
    address,
    params: params.value,
    query: query.value,
    body: body.value,
  })
  if (done instanceof Response) return done
  if (!done.ok) return problemResponse(done.failure)
  return { status: spec.status ?? 200, headers: jsonHeaders, json: JSON.stringify(done.value) }
}

/** Handles an uncaught error: logs it and answers 500, or 503 with Retry-After if the database is unavailable. */
export function unexpectedErrorResponse(error: unknown): Response {
  log().error({ err: error }, 'a route failed')
  if (isOutage(error))
    return problemResponse({
      kind: 'overloaded',
      code: 'unavailable',
      message: outageMessage(error),
      retryAfter: 5,
    })
  const body = serializeProblemJson(500, {
    code: 'internal',
    message: t('Something went wrong on our side. Try again in a minute.'),
  })
  return new Response(body, { status: 500, headers: { 'content-type': problemType } })
}

/** Wraps a route outside /api, so that it answers an exception as the API does. */
export function handleErrors<Args extends unknown[]>(route: (...args: Args) => Promise<Response>): typeof route {
  return (...args) => route(...args).catch(unexpectedErrorResponse)
}

/**
 * Wraps every JSON route under /api (rule 12): checks origin, parameters and query, finds the actor, checks the body's size
 * and schema, turns a Result into JSON or problem+json (a page for browsers), and logs exceptions. The operation comes
 * from the domain's api.ts, which also feeds the OpenAPI document; it is null only for the catch-all route.
 */
export function handle<P extends Schema = undefined, Q extends Schema = undefined, B extends Schema = undefined>(
  operation: Operation<P, Q, B> | null,
  work: (call: ApiCall<P, Q, B>) => Promise<Result<unknown> | Response>,
): Handler {
  if (operation?.form) throw new Error(`${operation.path} accepts forms: use handleForm.`)
  const spec = operation ?? { identify: false }

  const withoutResponse = async (request: ApiRequest, context: { params: Promise<unknown> }) => {
    const answer = await handleRequest(spec, work, request, context.params).catch(unexpectedErrorResponse)
    return answer instanceof Response ? withErrorPage(request, answer) : answer
  }
  const route = async (request: ApiRequest, context: { params: Promise<unknown> }) => {
    const answer = await withoutResponse(request, context)
    return answer instanceof Response
      ? answer
      : new Response(answer.json, { status: answer.status, headers: [...answer.headers] })
  }
  return Object.assign(route, { operation: operation as Operation | null, withoutResponse })
}
