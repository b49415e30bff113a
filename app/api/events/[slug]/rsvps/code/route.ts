import { openLinkByCode } from '#domains/events/pages/api'
import { exchangeRsvpCode } from '#domains/events/rsvp/code'
import { forgetCodeCookie } from '#lib/http/code-cookie'
import { type FormResult, handleForm } from '#lib/http/handler/handle-form'
import { bodyKind } from '#lib/http/handler/read-request-body'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'
import { confirmIfPlain } from './confirm-if-plain.ts'

/** Leads from the code in “Confirm your RSVP” to that email's link. Only a form with `confirm` may also confirm. */
export const POST = handleForm(
  openLinkByCode,
  { name: 'rsvp-code', back: ({ slug }) => `${paths.rsvpSent(slug)}#rsvp`, neverStore: ['code'] },
  async (call) => {
    const { params, body, browser, request } = call
    const code = await exchangeRsvpCode(params.slug, body.code, browser.hash)
    if (!code.ok) return code

    const { token, eventId } = code.value
    const asksToConfirm = body.confirm && bodyKind(request) === 'form'
    const next: FormResult = asksToConfirm
      ? await confirmIfPlain(call, code.value)
      : { to: paths.rsvp(token), json: { token } }

    return ok({
      ...next,
      cookies: [...(next.cookies ?? []), ...forgetCodeCookie(request.headers.get('cookie'), eventId)],
    })
  },
)
