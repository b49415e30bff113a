import { joinMeeting } from '#domains/events/meeting-links/api'
import { checkInByMeetingLink } from '#domains/events/meeting-links/meeting-links'
import { remembersGuestOfLink } from '#domains/events/rsvp/remembered-seat'
import { forgetBrowser } from '#domains/people/forget-browser'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Records that a guest came, and redirects to the call. */
export const POST = handleForm(
  joinMeeting,
  { name: 'join-link', back: ({ token }) => paths.join(token) },
  async ({ actor, params, body: { someoneElse }, request }) => {
    const done = await checkInByMeetingLink(params.token, { actor, someoneElse })
    if (!done.ok) return done

    // Someone who has joined under their own name sends `someoneElse` with each return to the call, and must stay.
    const header = request.headers.get('cookie')
    const forgets = someoneElse && (await remembersGuestOfLink(actor, header, params.token))
    return ok({ to: done.value.to, json: done.value, cookies: forgets ? await forgetBrowser(header) : [] })
  },
)
