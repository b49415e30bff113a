import { announceEvent } from '#domains/events/invitations/commands'
import { saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { setInvitationDeclined } from '#domains/events/rsvp/decline-invitation'
import { startNotes } from '#domains/notes/editing/commands'
import type { Actor } from '#lib/auth/actor'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { mailbox, tokenIn } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { day, fromNow, hour, valued } from '#tests/support/community/factories'

type Reader = { email: string }

export const timesIn = (days: number) => ({ startsAt: fromNow(days * day), endsAt: fromNow(days * day + hour) })

export async function announce(organizer: Actor, eventId: string) {
  valued(await announceEvent(organizer, eventId))
  await runDueJobs()
}

/** Newest first, once the worker has caught up. */
export async function mailsTo({ email }: Reader) {
  await runDueJobs()
  return mailbox(email)
}

/** The start of each subject, oldest first. */
export const newsFor = async (reader: Reader) =>
  (await mailsTo(reader)).map(({ subject }) => subject.split(':')[0]).reverse()

/** The token of the latest invitation that has arrived. */
export async function invitationOf({ email }: Reader) {
  return tokenIn(
    (await mailbox(email)).find(({ text }) => text.includes('/invitation/')),
    'invitation',
  )
}

export async function decline(reader: Reader, action: 'decline' | 'undo' = 'decline') {
  return setInvitationDeclined(visitor, await invitationOf(reader), { action })
}

export async function saveSeatAndCancel(member: Actor, eventId: string) {
  valued(await rsvpAsMember(member, eventId))
  return cancelRsvpAsMember(member, eventId)
}

export function sendMessage(organizer: Actor, eventId: string, audience: object) {
  const message = { id: newId(), eventId, subject: 'Mugs', markdown: 'Bring one.', intent: 'send' }
  return saveOrSendMessage(organizer, messageBody.parse({ ...message, ...audience }))
}

/** Moves an event to yesterday, and publishes its notes. */
export async function endWithNotes(organizer: Actor, eventId: string, markdown = '## Clocks\n\n- They drift.') {
  await db().event.update({ where: { id: eventId }, data: timesIn(-1) })
  valued(await startNotes(organizer, eventId))

  const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId } })
  valued(await publishAndSendNow(organizer, eventId, { markdown, revision }))
  await runDueJobs()
}
