import type { IncomingMessage } from 'node:http'
import type { HeaderOf } from '#lib/http/origin-check'
import { findRequestContext } from '#lib/http/request-context'
import { type ApiRequest, headerOf, isApiUrl } from '#lib/http/request-url-and-headers'
import { secondPressScript } from '#lib/http/second-press-script'
import { siteLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import type { Failure } from '#lib/result'
import { escapeHtml } from '#lib/text/html'
import { hourSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { problemType, serializeProblemJson, statusOf } from './problem-response.ts'

function describeWait(seconds: number): string {
  if (seconds >= hourSeconds) return t('It should work again in an hour.')
  const minutes = seconds < 90 ? 1 : Math.ceil(seconds / 60)
  return t('It should work again in {minutes, plural, one {a minute} other {# minutes}}.', { minutes })
}

/** A short page that needs neither React nor the database. */
function plainHtml(title: string, body: string): string {
  // Not translated: markup and styles.
  return `<!doctype html>
<html lang="${siteLanguage()}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>${escapeHtml(title)}</title>
<style nonce="${findRequestContext()?.nonce ?? ''}">
  :root { color-scheme: light dark }
  body { max-width: 34rem; margin: 20vh auto 0; padding: 0 1.5rem; font: 1.125rem/1.6 system-ui, sans-serif }
  h1 { line-height: 1.2 }
  button { padding: 0.5rem 1.25rem; font: inherit }
</style>
<main>
${body}
</main>
</html>
`
}

const htmlType = 'text/html; charset=utf-8'

export function htmlResponse(html: string, headers: Headers, status: number): Response {
  headers.set('content-type', htmlType)
  headers.set('cache-control', 'no-store')
  return new Response(html, { status, headers })
}

/** Answers a rate-limited plain form (429 or 503). `cookie` is a Set-Cookie line if the browser is new. */
export function rateLimitPage(failure: Failure, back: string, cookie: string | null): Response {
  const seconds = Math.ceil(failure.retryAfter ?? 60)
  const headers = new Headers({ 'retry-after': String(seconds) })
  if (cookie) headers.append('set-cookie', cookie)
  const body = `  <h1>${escapeHtml(t('Give it a minute.'))}</h1>
  <p role="alert">${escapeHtml(failure.message)} ${escapeHtml(describeWait(seconds))}</p>
  <p><a href="${escapeHtml(back)}">${escapeHtml(t('Back to the form'))}</a></p>`
  return htmlResponse(plainHtml(t('Give it a minute'), body), headers, statusOf(failure))
}

/**
 * A page that forwards the browser to another site after a form. A real redirect would be blocked, because browsers
 * apply the CSP's `form-action` to redirects too.
 */
export function externalRedirectPage(to: string, cookies: readonly string[]): Response {
  const headers = new Headers({ refresh: `0; url=${to}`, 'referrer-policy': 'origin' })
  for (const cookie of cookies) headers.append('set-cookie', cookie)
  const { host } = new URL(to)
  const link = `<a href="${escapeHtml(to)}">${escapeHtml(host)}</a>`
  const sentence = escapeHtml(t('You’re on your way to {address}.', { address: host }))
  const body = `  <h1>${escapeHtml(t('One moment.'))}</h1>
  <p>${sentence.replace(escapeHtml(host), () => link)}</p>`
  return htmlResponse(plainHtml(t('One moment'), body), headers, 200)
}

/**
 * Whether a browser sent this request by submitting a form or following a link. `Accept: text/html` alone doesn't prove
 * that, since some HTTP libraries send it by default.
 */
export function expectsHtmlPage(method: string | undefined, header: HeaderOf): boolean {
  if (!header('accept')?.includes('text/html')) return false
  return method === 'POST' ? !/json/i.test(header('content-type') ?? '') : header('sec-fetch-dest') === 'document'
}

/** A form that can be sent again: its action and its values. */
export type SentForm = { action: string; values: Record<string, string> }

export function hiddenFieldsHtml(values: SentForm['values']): string {
  const fields = Object.entries(values).map(
    ([name, value]) => `    <input type="hidden" name="${escapeHtml(name)}" value="${escapeHtml(value)}">\n`,
  )
  return fields.join('')
}

/** For a page with a form, but without the root layout. */
export function secondPressScriptHtml(): string {
  // Not translated: markup.
  return `<script nonce="${findRequestContext()?.nonce ?? ''}">${secondPressScript()}</script>`
}

/** An error page. With `sent`, it repeats the form in hidden fields, with a button to submit it again. */
function errorPageHtml(message: string, method: string | undefined, sent?: SentForm): string {
  const again = `  <p>${escapeHtml(t('What you typed is safe.'))}</p>
  <form method="post" action="${escapeHtml(sent?.action ?? '')}">
${hiddenFieldsHtml(sent?.values ?? {})}    <button>${escapeHtml(t('Send it again'))}</button>
  </form>
  ${secondPressScriptHtml()}\n`
  const back =
    method === 'POST' ? `  <p>${escapeHtml(t('Go back in your browser: what you typed is still there.'))}</p>\n` : ''
  const body = `  <h1>${escapeHtml(t('Something spilled.'))}</h1>
  <p role="alert">${escapeHtml(message)}</p>
${sent ? again : back}  <p><a href="/">${escapeHtml(t('Go to the home page'))}</a></p>`
  return plainHtml(t('Something spilled'), body)
}

/** For browsers, turns problem+json into a page with the same status and headers. Other responses are unchanged. */
export async function withErrorPage(request: ApiRequest, answer: Response, sent?: SentForm): Promise<Response> {
  if (answer.headers.get('content-type') !== problemType) return answer
  if (!expectsHtmlPage(request.method, (name) => request.headers.get(name))) return answer
  const { detail } = (await answer.json()) as { detail: string }
  return htmlResponse(errorPageHtml(detail, request.method, sent), new Headers(answer.headers), answer.status)
}

/** An error that doesn't come from a route. `allow` is the value of the Allow header. */
export type HttpError = { status: number; code: string; message: string; allow?: string }

export function methodNotAllowed(allowed: readonly string[]): Required<HttpError> {
  const allow = allowed.join(', ')
  const message = t('This address takes {methods} only.', { methods: allow })

  return { status: 405, code: 'no-such-method', message, allow }
}

/** A page for browsers, problem+json under /api, and otherwise plain text. */
export function errorBodyFor(
  request: IncomingMessage,
  { status, code, message }: HttpError,
  sent?: SentForm,
): { type: string; body: string } {
  if (expectsHtmlPage(request.method, (name) => headerOf(request, name)))
    return { type: htmlType, body: errorPageHtml(message, request.method, sent) }
  if (isApiUrl(request.url ?? '/')) return { type: problemType, body: serializeProblemJson(status, { code, message }) }
  return { type: 'text/plain; charset=utf-8', body: `${message}\n` }
}

/** As `errorBodyFor` with 401, but a browser's page leads to the sign-in, and from there back if the address can be opened. */
export function signInFirstBodyFor(
  request: IncomingMessage,
  refusal: { code: string; message: string },
): { type: string; body: string } {
  const { method, url = '/' } = request
  if (!expectsHtmlPage(method, (name) => headerOf(request, name)))
    return errorBodyFor(request, { ...refusal, status: 401 })

  const signIn = paths.signIn(method === 'POST' && isApiUrl(url) ? paths.home() : url)
  const body = `  <h1>${escapeHtml(t('Sign in'))}</h1>
  <p role="alert">${escapeHtml(refusal.message)}</p>
  <p><a href="${escapeHtml(signIn)}">${escapeHtml(t('Sign in'))}</a></p>`
  return { type: htmlType, body: plainHtml(t('Sign in'), body) }
}
