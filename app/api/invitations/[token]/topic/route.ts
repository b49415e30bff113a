import { clearGuestCookie, readClaim } from '#domains/board/context/guest-cookie'
import { proposeFromInvitation } from '#domains/board/invitation-topic'
import { proposeWithInvitation } from '#domains/events/invitations/api'
import { getInvitation } from '#domains/events/rsvp/invitation'
import { seatCookieFor } from '#domains/events/rsvp/remembered-seat'
import { handleForm } from '#lib/http/handler/handle-form'
import { limitBoardJoins } from '#lib/http/rate-limits'
import { saveSentTopic } from '#lib/http/sent-topic'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Receives the topic that an invitation's page asks for once the seat is saved. */
export const POST = handleForm(
  proposeWithInvitation,
  { name: 'invitation-topic', back: ({ token }) => paths.invitation(token) },
  async ({ actor, request, address, browser, params: { token }, body }) => {
    const limited = await limitBoardJoins(address)
    if (!limited.ok) return limited

    const invitation = await getInvitation(actor, token)
    if (!invitation.ok) return invitation
    if (!body.topic) return ok({ to: paths.invitation(token), json: {} })

    const { event, email } = invitation.value
    const claim = await readClaim(request.headers.get('cookie'), event.id)
    const topic = { id: body.id, title: body.topic }
    const proposed = await proposeFromInvitation({ claim, email, browser: browser.hash }, event.id, topic)
    if (!proposed.ok) return proposed

    await saveSentTopic(browser.hash, token, topic.title)

    const { seatBrowser } = proposed.value
    const cookies =
      claim.seat && seatBrowser
        ? [await seatCookieFor(event.id, { ...claim.seat, browser: seatBrowser }), clearGuestCookie(event.id)]
        : []
    return ok({ to: paths.invitation(token), json: {}, cookies })
  },
)
