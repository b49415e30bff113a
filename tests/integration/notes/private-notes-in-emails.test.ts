import { expect, it } from 'vitest'
import { setPrivacy } from '#domains/board/privacy'
import { draftNotesFromBoard, updateNotesDraft } from '#domains/notes/editing/commands-draft-from-board'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { mailTemplates } from '#domains/wire'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aTopic, run } from '#tests/integration/support/board'
import { aMeeting } from '#tests/integration/support/closed-meeting'
import { deliver } from '#tests/integration/support/mails'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { anEvent, aPerson, day, fromNow, hour } from '#tests/support/community/factories'

const secret = 'Our outage'
const published = 'Retry once'

async function aSeat(eventId: string, name: string) {
  const { id: personId, email } = await aPerson(name)
  const rsvpId = newId()
  await db().rsvp.create({ data: { id: rsvpId, eventId, personId, status: 'going', queuedAt: new Date() } })
  return { rsvpId, email }
}

/** A closed board with private notes and their draft. One person had a seat, and another asked for the notes. */
async function aPrivateMeeting() {
  const meeting = await aMeeting()
  const { eventId, olga } = meeting
  await db().event.update({ where: { id: eventId }, data: { startsAt: fromNow(-2 * hour), endsAt: fromNow(-hour) } })
  await transaction((tx) => setPrivacy(tx, eventId, { notesHidden: true }))
  await aSeat(eventId, 'Ada')
  await db().notesRequest.create({
    data: { id: newId(), eventId, email: 'gus@example.org', subscribe: false, confirmedAt: new Date() },
  })

  const topicId = await aTopic(olga.claim, eventId, 'Retries')
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'discussing' }))
  accepted(await run(olga.claim, eventId, { type: 'start-topic', topicId }))
  for (const kind of ['note', 'takeaway', 'decision', 'action'] as const)
    accepted(await run(olga.claim, eventId, { type: 'add-line', topicId, kind, text: `${secret}: ${kind}` }))
  accepted(await run(olga.claim, eventId, { type: 'set-phase', phase: 'closed' }))

  await draftNotesFromBoard(eventId)
  const draft = await db().notes.findUniqueOrThrow({ where: { eventId } })
  expect(draft.markdown).toContain(secret)
  return { ...meeting, revision: draft.revision }
}

/** The emails about a meeting's notes, then the invitation and the reminder of the next event, each as one text. */
async function emailsAfter(eventId: string): Promise<string[]> {
  await emailNotesToGuests(eventId)
  await deliver()

  const next = await anEvent({ startsAt: fromNow(5 * day), endsAt: fromNow(5 * day + hour) })
  const { rsvpId, email } = await aSeat(next.id, 'Bo')
  const aboutNext = [
    await mailTemplates['event-announced']({ eventId: next.id }, email),
    await mailTemplates['event-reminder']({ rsvpId, reminder: 'week' }, email),
  ]
  expect(aboutNext).not.toContain(null)

  return [...(await db().localMail.findMany()), ...aboutNext].map((mail) => JSON.stringify(mail))
}

it('emails nothing of a board’s private notes while they are in a draft, not even to its editors', async () => {
  const { eventId } = await aPrivateMeeting()

  const emails = (await emailsAfter(eventId)).join()
  expect(emails).toContain('Draft of the notes')
  expect(emails).not.toContain(secret)
})

it('emails only what an organizer has published, and nothing that they edited out', async () => {
  const { eventId, organizer, revision } = await aPrivateMeeting()
  const markdown = `## Retries\n\n### Takeaways\n\n- ${published}`
  accepted(await publishAndSendNow(organizer, eventId, { markdown, revision }))
  await updateNotesDraft(eventId)

  const emails = await emailsAfter(eventId)
  // The thank-you, the requested notes, the invitation and the reminder.
  expect(emails.filter((email) => email.includes(published))).toHaveLength(4)
  expect(emails.join()).not.toContain(secret)
})
