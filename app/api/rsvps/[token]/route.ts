import { guestTopics } from '#domains/board/commands-carry-over'
import { tryMoveVotes } from '#domains/board/commands-move-votes'
import { actByLink } from '#domains/events/pages/api'
import { runRsvpLinkAction } from '#domains/events/rsvp/commands-link-actions'
import { sessionCookie } from '#lib/auth/session'
import { knownBrowserCookie } from '#lib/auth/signed-in-before-cookie'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Confirms, changes, cancels or restores an RSVP, using the token from an RSVP email. */
export const POST = handleForm(
  actByLink,
  { name: 'rsvp-link', back: ({ token }) => paths.rsvp(token) },
  async ({ actor, params, body, request }) => {
    const userAgent = request.headers.get('user-agent') ?? ''
    const done = await runRsvpLinkAction(actor, params.token, body, { userAgent, topics: guestTopics })
    if (!done.ok) return done

    const { session, voteMove, outcome = body.action } = done.value
    if (voteMove) await tryMoveVotes(voteMove)

    const cookies = session ? [await sessionCookie(session.id), knownBrowserCookie(session.email)] : []
    return ok({ to: `${paths.rsvp(params.token)}?done=${outcome}`, json: { done: body.action }, cookies })
  },
)
