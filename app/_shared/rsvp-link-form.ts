import { tryMoveVotes } from '#domains/board/commands-move-votes'
import { guestTopics } from '#domains/board/guest-topics'
import { runRsvpLinkAction } from '#domains/events/rsvp/commands-link-actions'
import type { RsvpAction } from '#domains/events/schema'
import type { Actor } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { knownBrowserCookie } from '#lib/auth/signed-in-before-cookie'
import type { Browser } from '#lib/http/browser-identity'
import type { FormResult } from '#lib/http/handler/handle-form'
import { bodyKind } from '#lib/http/handler/read-request-body'
import type { ApiRequest } from '#lib/http/request-url-and-headers'
import { saveSentTopic } from '#lib/http/sent-topic'
import { paths } from '#lib/paths'
import { ok, type Result } from '#lib/result'

/** For `handleForm`: the name of the drafts that the page of an RSVP link reads, and that page. */
export const rsvpLinkForm = { name: 'rsvp-link', back: ({ token }: { token: string }) => paths.rsvp(token) }

/** Does what a button on the page of an RSVP link does, and leads back to that page. */
export async function answerRsvpLinkForm(
  { actor, request, browser }: { actor: Actor; request: ApiRequest; browser: Browser },
  token: string,
  action: RsvpAction,
): Promise<Result<FormResult>> {
  const userAgent = request.headers.get('user-agent') ?? ''
  const done = await runRsvpLinkAction(actor, token, action, { userAgent, topics: guestTopics })
  if (!done.ok) return done

  const { session, voteMove, topic, topicRefused, outcome = action.action } = done.value
  if (voteMove) await tryMoveVotes(voteMove)

  if (topic && bodyKind(request) === 'form') await saveSentTopic(browser.hash, token, topic)

  const cookies = session ? [await sessionCookie(session.id), knownBrowserCookie(session.email)] : []
  return ok({ to: `${paths.rsvp(token)}?done=${outcome}`, json: { done: action.action, topicRefused }, cookies })
}
