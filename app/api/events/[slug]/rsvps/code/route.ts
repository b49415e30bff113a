import { openLinkByCode } from '#domains/events/pages/api'
import { exchangeRsvpCode } from '#domains/events/rsvp/code'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Leads from the code in “Confirm your RSVP” to that email's link. It confirms nothing, and signs no one in. */
export const POST = handleForm(
  openLinkByCode,
  { name: 'rsvp-code', back: ({ slug }) => `${paths.rsvpSent(slug)}#rsvp`, neverStore: ['code'] },
  async ({ params, body, browser }) => {
    const token = await exchangeRsvpCode(params.slug, body.code, browser.hash)
    return token.ok ? ok({ to: paths.rsvp(token.value), json: { token: token.value } }) : token
  },
)
