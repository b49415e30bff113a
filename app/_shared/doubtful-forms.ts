import { trapFieldName } from '#domains/site/rules-doubtful-forms'
import { recordUnconfirmedRequest } from '#domains/site/unconfirmed-requests'
import { isOwnEmail } from '#lib/auth/actor'
import { checkToken, makeToken, readToken, type TokenScope } from '#lib/auth/token'
import type { FormScreen, ScreenedCall } from '#lib/http/handler/handle-form'
import { expectsHtmlPage, htmlResponse, type SentForm } from '#lib/http/response/error-and-redirect-pages'
import { problemResponse } from '#lib/http/response/problem-response'
import { newId } from '#lib/ids'
import { fail } from '#lib/result'
import { hourMs, hourSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { oneMorePressHtml } from './one-more-press-page.ts'

// A doubtful request has no effect until it is repeated with a token. A person does that by pressing one more button, which
// bots that fill in any form don't do.

/** For every request with which a stranger causes an email. Its operation lists the refusal `one-more-press`. */
export const screenEmailRequest: FormScreen = async (call, accept) => {
  const { email = null } = call.body as { email?: string }
  if (email && isOwnEmail(call.actor, email)) return accept()

  const recorded = isTrapped(call)
    ? null
    : await recordUnconfirmedRequest(email, { onlyBelowLimit: !hasGoodToken(call) })
  if (!recorded) return askForOneMorePress(call, email)

  const done = await accept()
  if (!done.ok) await recorded.undo()
  return done
}

/** A conduct report has only the trap. It isn't counted, and nothing here depends on who sends it. */
export const screenConductReport: FormScreen = async (call, accept) =>
  isTrapped(call) ? askForOneMorePress(call, null) : accept()

const isTrapped = (call: ScreenedCall) => Boolean(call.form?.values[trapFieldName]) && !hasGoodToken(call)

function hasGoodToken(call: ScreenedCall): boolean {
  const token = readToken(call.pressToken ?? '')
  return token !== null && checkToken(token, tokenScopeOf(call), new Date()) === 'good'
}

/** A browser gets the token in a page with a button, and a program in a refusal. */
async function askForOneMorePress(call: ScreenedCall, email: string | null): Promise<Response> {
  const { request, form } = call
  const pressToken = makeToken(newId(), new Date(Date.now() + hourMs), tokenScopeOf(call))

  // The wait is only for clients that ignore the token. It is fixed, since the real one would tell when someone confirmed.
  const message = t('Nothing was sent yet. Repeat the request with this pressToken.')
  const { failure } = fail('limited', 'one-more-press', message, { retryAfter: hourSeconds })
  const refusal = problemResponse({ ...failure, pressToken })
  if (!form || !expectsHtmlPage(request.method, (name) => request.headers.get(name))) return refusal

  const values = { ...Object.fromEntries(typedFieldsOf(form)), pressToken }
  return htmlResponse(await oneMorePressHtml(request, { ...form, values }, email), refusal.headers, refusal.status)
}

/** A token fits one path with these values. Browsers rewrite the line breaks in a hidden field. */
function tokenScopeOf({ request, body, form }: ScreenedCall): TokenScope {
  const fields = form && typedFieldsOf(form).map(([name, value]) => [name, value.replace(/\r\n?/g, '\n')])
  const subject = JSON.stringify([new URL(request.url).pathname, fields?.sort() ?? body])
  return { purpose: 'one-more-press', subject, generation: 0 }
}

function typedFieldsOf({ values }: SentForm): [string, string][] {
  return Object.entries(values).filter(([name]) => name !== trapFieldName && name !== 'pressToken')
}
