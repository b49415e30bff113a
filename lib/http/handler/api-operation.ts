import type { z } from 'zod'
import type { ApiRequest } from '#lib/http/request-url-and-headers'

type Schema = z.ZodType | undefined

/** An operation's own error codes by HTTP status. openapi.ts adds the codes that all operations can return. */
export type Refusals = Partial<Record<400 | 401 | 403 | 404 | 409 | 413 | 415 | 422 | 429 | 503, readonly string[]>>

/** A response that is a file in one of several media types. Each type maps to its JSON schema, or to 'text'. */
export type Files = { files: Readonly<Record<string, z.ZodType | 'text'>> }

/** Who may call an operation. api-access.ts says what each means. */
export type Access =
  | 'everyone'
  | 'link-holders'
  | 'board-viewers'
  | 'participants'
  | 'members'
  | 'moderators'
  | 'moderators-and-hosts'
  | 'moderators-and-note-takers'
  | 'organizers'
  | 'local'
  | 'monitoring'
  | 'mail-provider'

/**
 * One operation of the API: what its handler validates and what the OpenAPI document says, in one object, so that they
 * cannot disagree. With `identify: false` the handler reads cookies itself, and its actor is a visitor.
 */
export type Operation<P extends Schema = Schema, Q extends Schema = Schema, B extends Schema = Schema> = {
  method: 'GET' | 'POST' | 'PATCH'
  /** The operation's path in OpenAPI notation, such as `/api/events/{slug}`. */
  path: `/api${string}`
  tag: string
  summary: string
  /** Who may call it, for the document; organizers unless set. The command or query enforces it. */
  access?: Access
  params?: P
  query?: Q
  /** The size limit of the body follows from this schema (body-limit.ts), so give each text and list a `max`. */
  body?: B
  examples?: readonly object[]
  /** The schemas of successful responses by status. `stream` means Server-Sent Events. */
  answers: Partial<Record<200 | 201 | 202 | 503, z.ZodType | 'stream' | Files>>
  refusals?: Refusals
  /** Whether the operation also accepts plain HTML forms, which get a 303 redirect (handle-form.ts). */
  form?: true
  /** Whether the operation answers with a redirect (303). */
  redirects?: true
  identify?: boolean
  /** Whether the operation accepts an organizer's access token as well as a session. */
  byToken?: true
  /** Whether other sites may call it. Only for an operation that reads no cookie. */
  anyOrigin?: true
  status?: number
}

/** Declares an API operation. Returns it unchanged, and only serves to infer the types of its schemas. */
export function operation<P extends Schema = undefined, Q extends Schema = undefined, B extends Schema = undefined>(
  one: Operation<P, Q, B>,
): Operation<P, Q, B> {
  return one
}

/** A successful answer in JSON, before it becomes a `Response`. */
export type JsonAnswer = { status: number; headers: Map<string, string>; json: string }

type RouteFunction<Answer> = (
  request: ApiRequest,
  context: { params: Promise<Record<string, string | string[]>> },
) => Promise<Answer>

/**
 * A handler with its operation, which the OpenAPI document and the tests read. `withoutResponse` is the same handler
 * without its last step, which makes a `Response` for Next. A form's handler has none.
 */
export type Handler = RouteFunction<Response> & {
  operation: Operation | null
  withoutResponse?: RouteFunction<Response | JsonAnswer>
}
