import type { z } from 'zod'
import type { Actor } from '#lib/auth/actor'
import { actorOfCookieHeader } from '#lib/auth/session'
import { type Browser, identifyBrowser } from '#lib/http/browser-identity'
import { saveFormDraft } from '#lib/http/form-drafts'
import { limitRejectedFormSaves } from '#lib/http/rate-limits'
import { requireRequestContext } from '#lib/http/request-context'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import {
  externalRedirectPage,
  rateLimitPage,
  type SentForm,
  withErrorPage,
} from '#lib/http/response/error-and-redirect-pages'
import { problemResponse } from '#lib/http/response/problem-response'
import { type Failure, fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import type { Handler, Operation } from './api-operation.ts'
import { bodyLimitOf } from './body-limit.ts'
import { fieldNames } from './form-field-names.ts'
import {
  checkOrigin,
  checkParams,
  parseIfSchemaGiven,
  type SchemaOutput,
  unexpectedErrorResponse,
} from './handle-json-route.ts'
import { bodyKind, readBody } from './read-request-body.ts'

type Schema = z.ZodType | undefined

/** How to handle one form: its name for drafts, the page to return to, and fields that drafts must not store. */
export type FormSpec<P extends Schema> = {
  name: string
  /** Builds the URL to return to if the form is rejected. `values` are its fields, truncated but not validated. */
  back: (params: SchemaOutput<P>, values: Record<string, string>) => string
  neverStore?: readonly string[]
  /** Keeps a draft of an accepted form too, so that “Check your email” can show the address and let people correct it. */
  keepsDraftOnSuccess?: true
}

/** The most characters of a rejected form's value that go into the Location header. */
const maxLengthInUrl = 200

export type FormCall<P extends Schema, B extends z.ZodType> = {
  actor: Actor
  request: ApiRequest
  address: string
  browser: Browser
  params: SchemaOutput<P>
  body: SchemaOutput<B>
}

/** If a form is accepted, a browser goes to `to` (via a forwarding page for other sites), and a program gets `json`. */
export type FormResult = { to: string; status?: number; json?: unknown; cookies?: string[] }

/** A valid request. `form` is null for JSON. */
export type ScreenedCall = {
  actor: Actor
  request: ApiRequest
  body: unknown
  form: SentForm | null
  pressToken: string | undefined
}

/** Decides whether a valid request takes effect: calls `accept`, or answers it. */
export type FormScreen = (
  call: ScreenedCall,
  accept: () => Promise<Result<FormResult>>,
) => Promise<Result<FormResult> | Response>

type Screening<P extends Schema, B extends z.ZodType> = {
  screen?: FormScreen
  /** Finds mistakes that the schema can't know. They are shown instead of the answer of `screen`. */
  validate?: (call: FormCall<P, B>) => Promise<Result<unknown>>
}

const sentFormOf = (request: ApiRequest, data: unknown): SentForm => ({
  action: new URL(request.url).pathname,
  values: textValues(data),
})

const textValues = (data: unknown): Record<string, string> =>
  Object.fromEntries(
    Object.entries(data && typeof data === 'object' ? data : {}).filter(
      (pair): pair is [string, string] => typeof pair[1] === 'string',
    ),
  )

export function redirectOrJsonResponse(
  status: number,
  cookies: (string | null)[],
  to: string | null,
  json?: unknown,
): Response {
  const headers = new Headers({ 'cache-control': 'no-store' })
  for (const cookie of cookies) if (cookie) headers.append('set-cookie', cookie)
  if (to !== null) {
    headers.set('location', to)
    return new Response(null, { status, headers })
  }
  headers.set('content-type', 'application/json')
  return new Response(JSON.stringify(json ?? {}), { status, headers })
}

/** Makes text valid for a JSON column and a URL: no NUL, no lone surrogates. */
const toStorable = (text: string) => text.replaceAll('\u0000', '').toWellFormed()

/**
 * The values for a form's draft. None is cut, so that people can shorten a long text themselves. A server action accepts
 * far more than a form route does, so a value that would take the draft past a route's limit is left out.
 */
export function draftValuesOf(
  spec: Pick<FormSpec<undefined>, 'neverStore'> & { body: z.ZodType },
  data: unknown,
): Record<string, string> {
  const values: Record<string, string> = {}
  let room = bodyLimitOf(spec.body)

  for (const [key, value] of Object.entries(textValues(data))) {
    if (!fieldNames(spec.body).has(key) || spec.neverStore?.includes(key) || value.length > room) continue
    values[key] = toStorable(value)
    room -= value.length
  }

  return values
}

/**
 * Sends the browser back to a rejected form, with a `?draft=` that restores the values and shows the errors. A
 * rate-limited client gets a page with a link to the form instead.
 */
export async function redirectToForm<P extends Schema, B extends z.ZodType>(
  spec: FormSpec<P> & { body: B },
  params: SchemaOutput<P>,
  data: unknown,
  browser: Browser,
  failure: Failure,
  cookieless: boolean,
): Promise<Response> {
  const values = Object.fromEntries(Object.entries(textValues(data)).filter(([key]) => fieldNames(spec.body).has(key)))
  const short = Object.fromEntries(
    Object.entries(values).map(([key, value]) => [key, toStorable(value.slice(0, maxLengthInUrl))]),
  )
  const url = new URL(spec.back(params, short), 'http://here')
  const back = () => `${url.pathname}${url.search}${url.hash}`
  const limited = await limitRejectedFormSaves(requireRequestContext().address)
  if (!limited.ok) return rateLimitPage(limited.failure, back(), null)
  const draft = await saveFormDraft(browser.hash, spec.name, { values: draftValuesOf(spec, data), failure }, cookieless)
  url.searchParams.set('draft', draft)
  if (failure.retryAfter !== undefined) return rateLimitPage(failure, back(), browser.cookie)
  return redirectOrJsonResponse(303, [browser.cookie], back())
}

/** Wraps a route for HTML forms and JSON. Forms get a 303, back to the form if rejected. Works without JavaScript. */
export function handleForm<B extends z.ZodType, P extends Schema = undefined>(
  operation: Operation<P, undefined, B>,
  form: FormSpec<P> & Screening<P, B>,
  work: (call: FormCall<P, B>) => Promise<Result<FormResult>>,
): Handler {
  if (!operation.form || !operation.body)
    throw new Error(`${operation.path} needs a body and \`form: true\` for handleForm.`)
  const spec = { ...form, params: operation.params as P, body: operation.body }

  /** Checks the origin, parameters and content type, then reads the body without validating it. */
  const read = async (request: ApiRequest, given: Promise<unknown>) => {
    const origin = checkOrigin(request)
    if (!origin.ok) return origin
    const params = await checkParams(spec.params, given)
    if (!params.ok) return params
    const kind = bodyKind(request)
    if (!kind) return fail('unsupported', 'unsupported-body', t('Please send a form or application/json.'))
    const data = await readBody(request, kind, bodyLimitOf(spec.body))
    return data.ok ? ok({ params: params.value, kind, data: data.value }) : data
  }

  const screenedWork = async (call: FormCall<P, B>, kind: 'json' | 'form', data: unknown) => {
    if (!spec.screen) return work(call)

    const sent = sentFormOf(call.request, data)
    const screened = { ...call, form: kind === 'form' ? sent : null, pressToken: sent.values.pressToken }
    const done = await spec.screen(screened, () => work(call))
    if (!(done instanceof Response) || !spec.validate) return done

    const valid = await spec.validate(call)
    return valid.ok ? done : valid
  }

  const answer = async (request: ApiRequest, params: SchemaOutput<P>, kind: 'json' | 'form', data: unknown) => {
    const cookie = request.headers.get('cookie')
    const browser = identifyBrowser(cookie)
    const body = parseIfSchemaGiven(spec.body, data)
    const { address } = requireRequestContext()
    const done = body.ok
      ? await screenedWork(
          { actor: await actorOfCookieHeader(cookie), request, address, browser, params, body: body.value },
          kind,
          data,
        )
      : body
    if (done instanceof Response) return done
    if (!done.ok)
      return kind === 'json'
        ? problemResponse(done.failure)
        : redirectToForm(spec, params, data, browser, done.failure, cookie === null)
    const { to, status = 200, json, cookies: own = [] } = done.value
    const cookies = browser.cookie ? [browser.cookie, ...own] : own
    if (kind === 'json') return redirectOrJsonResponse(status, cookies, null, json)
    if (spec.keepsDraftOnSuccess)
      await saveFormDraft(browser.hash, spec.name, { values: draftValuesOf(spec, data), failure: null })
    return to.startsWith('/') ? redirectOrJsonResponse(303, cookies, to) : externalRedirectPage(to, cookies)
  }

  const route = async (request: ApiRequest, context: { params: Promise<unknown> }) => {
    const sent = await read(request, context.params)
    if (!sent.ok) return withErrorPage(request, problemResponse(sent.failure))
    const { params, kind, data } = sent.value
    const again = sentFormOf(request, data)
    return withErrorPage(request, await answer(request, params, kind, data).catch(unexpectedErrorResponse), again)
  }
  return Object.assign(route, { operation: operation as Operation })
}
