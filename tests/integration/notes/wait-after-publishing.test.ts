import { expect, it } from 'vitest'
import { getPendingNotesEmails } from '#domains/events/notes-recipients/queries'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { publishNotes, saveNotes, startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { sendNotesEmailsNow } from '#domains/notes/editing/commands-emails'
import { bringThankYouJobForward, emailNotesToGuests } from '#domains/notes/emails/commands'
import { requestNotesAsMember } from '#domains/notes/emails/email-requests'
import { getThankYouPreview } from '#domains/notes/emails/queries-preview'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { publishAndSendNow } from '#tests/integration/support/notes'
import { aSubscriber } from '#tests/integration/support/three-events'
import { setClock } from '#tests/season/clock'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, fromNow, hour, valued } from '#tests/support/community/factories'

const minute = 60_000

shareMovingClock('2031-03-03T09:00:00Z')

/** Ana had a seat at an event that is over. Bo asks for its notes. */
async function theMorningAfter() {
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  const { id, slug } = await anEvent()
  valued(await rsvpAsMember(ana, id))
  await db().event.update({ where: { id }, data: { startsAt: fromNow(-13 * hour), endsAt: fromNow(-12 * hour) } })
  valued(await startNotes(olga, id))

  const write = async (command: typeof saveNotes, takeaway = 'Clocks drift') => {
    const { revision } = await db().notes.findUniqueOrThrow({ where: { eventId: id } })
    valued(await command(olga, id, { markdown: `## Clocks\n\nTakeaway: ${takeaway}`, revision }))
  }
  const ask = async () => valued(await requestNotesAsMember(bo, slug))
  return { id, olga, ana, write, ask }
}

/** Who has the notes after these further minutes. */
async function readersAfter(minutes: number): Promise<string[]> {
  await setClock(Date.now() + minutes * minute)
  await runDueJobs()

  const mails = await db().localMail.findMany({ where: { text: { contains: 'Clocks drift' } } })
  return mails.map(({ recipient }) => recipient.replace(/@.*/, '')).sort()
}

it('sends no email for ten minutes, which saving and closing the board don’t change', async () => {
  const { id, olga, write, ask } = await theMorningAfter()
  await write(publishNotes, 'Clocks drift, says Zora')
  await ask()
  const pending = await getPendingNotesEmails(olga, id)
  expect(pending).toMatchObject({ guests: 1, others: 1, waitsUntil: expect.any(Date) })
  expect(await readersAfter(6)).toEqual([])

  await write(saveNotes)
  await bringThankYouJobForward(id)

  expect(await readersAfter(3)).toEqual([])
  expect(await getPendingNotesEmails(olga, id)).toEqual(pending)
  expect(await readersAfter(1.1)).toEqual(['ana', 'bo'])
  expect(await db().localMail.count({ where: { text: { contains: 'Zora' } } })).toBe(0)
})

it('starts the ten minutes again with a new publication, also for emails that were queued before', async () => {
  const { id, olga, write, ask } = await theMorningAfter()
  await ask()
  await write(publishAndSendNow)
  await emailNotesToGuests(id)
  valued(await unpublishNotes(olga, id, null))

  await write(publishNotes)

  expect(await readersAfter(9)).toEqual([])
  expect(await readersAfter(1.1)).toEqual(['ana', 'bo'])
})

it('tells webhooks at once', async () => {
  const { write } = await theMorningAfter()
  await db().webhook.create({
    data: { id: newId(), url: 'https://chat.example.org/', format: 'slack', kinds: ['notes.published'] },
  })

  await write(publishNotes)

  expect(
    await db().$queryRaw`SELECT j."payload"->>'kind' AS "kind" FROM graphile_worker._private_jobs j
    WHERE j."run_at" <= clock_timestamp()`,
  ).toContainEqual({ kind: 'notes.published' })
})

it('doesn’t start the ten minutes again when published notes are published once more', async () => {
  const { write } = await theMorningAfter()
  await write(publishAndSendNow)

  await write(publishNotes)

  expect(await readersAfter(0)).toEqual(['ana'])
})

it('sends at once with Send now, which only organizers can press for published notes', async () => {
  const { id, olga, ana, write, ask } = await theMorningAfter()
  expect(codeOf(await sendNotesEmailsNow(olga, id))).toBe('not-published')
  await write(publishNotes)
  await ask()
  expect(codeOf(await sendNotesEmailsNow(ana, id))).toBe('organizers-only')
  expect(await readersAfter(0)).toEqual([])

  valued(await sendNotesEmailsNow(olga, id))

  expect(await readersAfter(0)).toEqual(['ana', 'bo'])
  expect(await readersAfter(11)).toEqual(['ana', 'bo'])
})

it('lets thank-yous wait for the event’s end, and notes that are requested meanwhile only for the ten minutes', async () => {
  const { id, write, ask } = await theMorningAfter()
  await db().event.update({ where: { id }, data: { startsAt: fromNow(hour), endsAt: fromNow(2 * hour) } })

  await write(publishNotes)
  await ask()

  expect(await readersAfter(9)).toEqual([])
  expect(await readersAfter(2)).toEqual(['bo'])
  expect(await readersAfter(120)).toEqual(['ana', 'bo'])
})

it('shows organizers the thank-you with real headings, without tokens, and invites no one', async () => {
  const { id, olga, ana, write } = await theMorningAfter()
  await aSubscriber('olga')
  const next = await anEvent()
  await write(publishNotes)

  const { mail } = valued(await getThankYouPreview(olga, id))

  expect(mail?.html).toMatch(/<h2[^>]*>Takeaways<\/h2>.*Clocks drift/s)
  expect(mail?.text).toContain(`/events/${next.slug}`)
  expect(mail?.text).not.toMatch(/\/(?:feedback|invitation|unsubscribe)\//)
  expect(await db().invitation.count()).toBe(0)
  expect(codeOf(await getThankYouPreview(ana, id))).toBe('organizers-only')
})
