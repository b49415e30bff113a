import type { InvitationTopicView } from '#components/events/rsvp/invitation-topic.tsx'
import { readClaim } from '#domains/board/context/guest-cookie'
import { getMayProposeFromInvitation } from '#domains/board/invitation-topic'
import { getSentTopic } from '#domains/board/queries-sent-topic'
import type { InvitationView } from '#domains/events/invitations/view'
import { currentBrowserHash, currentCookies, currentFormDraft } from '#lib/http/current-request'
import { readSentTopic } from '#lib/http/sent-topic'
import { newId } from '#lib/ids'

type Visit = { token: string; draftId: string | string[] | undefined; isOutsider: boolean }

/** What an invitation's page asks or shows about this browser's topic. */
export async function loadTopic(invitation: InvitationView, visit: Visit): Promise<InvitationTopicView> {
  const { event, email, state, closed } = invitation
  const browser = await currentBrowserHash()
  const draft = await currentFormDraft('invitation-topic', visit.draftId)
  if (closed || state === null || state === 'ended') return { sent: null, draft, asks: false, id: newId() }

  const sent = draft ? null : await getSentTopic(invitation, await readSentTopic(browser, visit.token))
  const sender = { claim: await readClaim(await currentCookies(), event.id), email, browser }
  const asks = !sent && !visit.isOutsider && (await getMayProposeFromInvitation(sender, event))

  return { sent, draft, asks, id: newId() }
}
