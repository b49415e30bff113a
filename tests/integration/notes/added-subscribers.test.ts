import { expect, it } from 'vitest'
import { getNotesEmails } from '#domains/events/notes-recipients/queries'
import { assignRole } from '#domains/events/roles/commands-assign'
import { setEmailsPerDay } from '#domains/mail/daily-limit'
import { publishNotes, saveNotes, saveNotesDraft, shareNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { emailNotes } from '#domains/notes/editing/commands-emails'
import { requestNotesAsMember } from '#domains/notes/emails/email-requests'
import { notesActionBody } from '#domains/notes/schema'
import { setOwnWantsReminders } from '#domains/people/account/reminder-choice'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { timesIn } from '#tests/integration/support/invited-people'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { publishAndSendNow, stopSharing } from '#tests/integration/support/notes'
import { aSubscriber } from '#tests/integration/support/three-events'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { aSmallGroup, morning, notesMailTo, readersAfter, takeaway } from './small-group.ts'

// The checkbox “Also email the subscribers”, and the button that emails them later.

shareMovingClock(morning)

const checked = { emailsSubscribers: true }
const withoutCheckbox = ['ana', 'bo', 'dee', 'wes']
const everyone = ['ana', 'bo', 'dee', 'uma', 'una', 'wes']
const twoDays = 2 * 24 * 60

it('adds those who didn’t answer to publishing, after the same ten minutes', async () => {
  const { write, pending } = await aSmallGroup()
  expect((await pending())?.offer).toEqual({ count: 4, ifPublished: 2 })

  await write(publishNotes, checked)

  expect(await pending()).toMatchObject({ guests: 1, others: 3, added: 2, offer: null })
  expect(await readersAfter(9)).toEqual([])
  expect(await readersAfter(2)).toEqual(everyone)
  expect((await notesMailTo('wes')).text).toContain('You were on the waitlist')
})

it('reaches every subscriber who would get nothing: without an invitation, with a role, or after asking', async () => {
  const { id, slug, olga, bo, uma, write, pending } = await aSmallGroup()
  await db().invitation.deleteMany({ where: { declinedAt: null } })
  valued(await assignRole(olga, id, { role: 'note-taker', email: uma.email }))
  valued(await setOwnSubscription(bo, 'on'))
  valued(await requestNotesAsMember(await aMember('Stranger'), slug))
  await aSubscriber('new')
  expect((await pending())?.offer).toEqual({ count: 6, ifPublished: 3 })

  await write(shareNotes, checked)

  expect(await readersAfter(11)).toEqual(['ana', 'bo', 'dee', 'new', 'uma', 'una', 'wes'])
})

it('takes no tick from the API', () => {
  const request = { action: 'publish', markdown: 'Words', revision: 0, ...checked }

  expect(notesActionBody.parse(request)).not.toHaveProperty('emailsSubscribers')
})

it('lets only organizers email notes later, and only notes that have readers', async () => {
  const { id, olga, uma, write } = await aSmallGroup()
  expect(codeOf(await emailNotes(olga, id, checked))).toBe('not-published')

  await write(shareNotes)
  expect(codeOf(await emailNotes(uma, id, checked))).toBe('organizers-only')
  expect(await readersAfter(11)).toEqual(['ana'])
})

it('says how many got the notes, and how long the daily limit delays the rest', async () => {
  const { id, olga, write } = await aSmallGroup()
  const emails = () => getNotesEmails(olga, id)
  expect(await emails()).toMatchObject({ sent: 0, held: 0, forecast: null })

  valued(await setEmailsPerDay(olga, 10))
  expect((await emails())?.forecast).toMatchObject({ days: 2, share: 5 })

  await write(shareNotes, checked)
  await readersAfter(11)
  expect(await emails()).toMatchObject({ sent: 2, held: 3 })

  await readersAfter(twoDays)
  expect(await emails()).toMatchObject({ sent: 5, held: 0, forecast: null })
})

it('writes in words that are true whether or not they came, with their own links', async () => {
  const { write, link, second } = await aSmallGroup()
  await write(shareNotes, checked)
  await readersAfter(11)

  for (const name of ['uma', 'una', 'dee', 'wes']) {
    const { subject, text, html } = await notesMailTo(name)
    expect(subject).toMatch(/^Notes: /)
    for (const part of ['Here are the notes from', await link(), takeaway, '/unsubscribe/', `/invitation/${second}`])
      expect(text, name).toContain(part)
    expect(text).not.toMatch(/sorry|missed|for coming|\/feedback\//)
    expect(html).not.toContain('<b>& stall')
    expect(text.includes('/reminders/'), name).toBe(name !== 'una')
  }
})

it('emails an address once, through sharing, requests and publishing', async () => {
  const { id, slug, olga, uma, write, pending } = await aSmallGroup()
  await write(shareNotes, checked)
  expect(await readersAfter(11)).toEqual(['ana', 'dee', 'uma', 'una', 'wes'])
  expect(await pending()).toMatchObject({ guests: 0, others: 1, added: 0, offer: null })

  valued(await requestNotesAsMember(uma, slug))
  valued(await emailNotes(olga, id, checked))
  await write(publishNotes, checked)

  expect(await readersAfter(11)).toEqual(everyone)
})

it('sends no thank-you to someone who is checked in after getting this email', async () => {
  const { id, uma, write } = await aSmallGroup()
  await write(publishNotes, checked)
  await readersAfter(11)

  const now = new Date()
  await db().rsvp.create({
    data: { id: newId(), eventId: id, personId: uma.id, status: 'going', queuedAt: now, cameAt: now },
  })
  await write(saveNotes)

  expect(await readersAfter(11)).toEqual(everyone)
})

it('gives each their own kind of email if the notes are published while it waits', async () => {
  const { slug, uma, write, pending } = await aSmallGroup()
  valued(await requestNotesAsMember(uma, slug))
  await write(shareNotes, checked)

  await write(publishNotes)

  expect(await pending()).toMatchObject({ guests: 1, others: 4, added: 1 })
  expect(await readersAfter(11)).toEqual(everyone)
  expect((await notesMailTo('uma')).text).toContain('the notes you asked for')
  expect(await db().notesRequest.findMany({ where: { byOrganizer: true } })).toMatchObject([
    { email: 'una@example.org' },
  ])
})

it('can be emailed later, after another ten minutes, but not after 30 days', async () => {
  const { id, olga, write, pending } = await aSmallGroup()
  await write(publishAndSendNow)
  expect(await readersAfter(0)).toEqual(withoutCheckbox)

  await db().event.update({ where: { id }, data: timesIn(-31) })
  expect((await pending())?.offer).toBeNull()
  valued(await emailNotes(olga, id, checked))
  expect(await readersAfter(11)).toEqual(withoutCheckbox)

  await db().event.update({ where: { id }, data: timesIn(-29) })
  expect((await pending())?.offer).toEqual({ count: 2, ifPublished: 2 })
  valued(await emailNotes(olga, id, checked))
  expect(await readersAfter(9)).toEqual(withoutCheckbox)
  // A second press adds no one, so it delays no one.
  valued(await emailNotes(olga, id, checked))
  expect(await readersAfter(2)).toEqual(everyone)
})

it('waits for the event’s end', async () => {
  const { id, write } = await aSmallGroup()
  await db().event.update({ where: { id }, data: timesIn(0) })
  await write(shareNotes, checked)

  expect(await readersAfter(30)).toEqual([])
  expect(await readersAfter(31)).toEqual(['ana', 'dee', 'uma', 'una', 'wes'])
})

it('means those at the press, and not someone who subscribes later', async () => {
  const { write, pending } = await aSmallGroup()
  await write(publishNotes, checked)

  await aSubscriber('late')
  await write(saveNotes)

  expect(await readersAfter(11)).toEqual(everyone)
  expect((await pending())?.offer).toMatchObject({ count: 1 })
})

it('is forgotten by saving a draft, by Stop sharing and by unpublishing', async () => {
  const { id, olga, write } = await aSmallGroup()
  const added = () => db().notesRequest.count({ where: { byOrganizer: true } })

  await write(saveNotesDraft, checked)
  expect(await added()).toBe(0)

  await write(shareNotes, checked)
  expect(await added()).toBe(4)
  valued(await stopSharing(olga, id))
  expect(await added()).toBe(0)

  await write(publishNotes, checked)
  expect(await added()).toBe(2)
  valued(await unpublishNotes(olga, id, null))

  await write(publishNotes)

  expect(await readersAfter(11)).toEqual(withoutCheckbox)
})

type Group = Awaited<ReturnType<typeof aSmallGroup>>

const refusals: [string, (group: Group) => Promise<unknown>][] = [
  ['has unsubscribed', ({ uma }) => setOwnSubscription(uma, 'off')],
  ['has turned thank-yous off', ({ uma }) => setOwnWantsReminders(uma, false)],
  [
    'has stopped the series',
    ({ uma, seriesId }) => db().stoppedSeries.create({ data: { seriesId, email: uma.email } }),
  ],
  ['is blocked', ({ uma }) => db().person.update({ where: { id: uma.id }, data: { removedAt: new Date() } })],
]

it.each(refusals)('neither counts nor emails someone who %s', async (_way, refuse) => {
  const group = await aSmallGroup()
  await group.write(publishNotes, checked)

  await refuse(group)

  expect(await group.pending()).toMatchObject({ added: 1, offer: null })
  expect(await readersAfter(11)).toEqual(['ana', 'bo', 'dee', 'una', 'wes'])
  expect(await group.pending()).toMatchObject({ added: 0, offer: null })
})

it('forgets someone who deletes their account while the email waits', async () => {
  const { uma, write } = await aSmallGroup()
  await write(shareNotes, checked)

  valued(await deleteOwnAccount(uma, { email: uma.email, words: false }))

  expect(await db().notesRequest.count({ where: { email: uma.email } })).toBe(0)
  expect(await readersAfter(11)).toEqual(['ana', 'dee', 'una', 'wes'])
})

it.each(['event', 'site'])('is not offered, and sends nothing, if thank-yous are off for the %s', async (owner) => {
  const { id, write, pending } = await aSmallGroup()
  await write(shareNotes, checked)

  const data = { mutedReminders: ['thanks'] }
  await (owner === 'site' ? db().site.updateMany({ data }) : db().event.update({ where: { id }, data }))

  expect(await readersAfter(11)).toEqual([])
  expect((await pending())?.offer).toBeNull()
})

/** The emails to Dee, Uma and Una wait for the daily limit. Ana and Wes have an RSVP, so theirs don't. */
async function atTheDailyLimit() {
  const group = await aSmallGroup()
  valued(await setEmailsPerDay(group.olga, 10))
  await group.write(shareNotes, checked)
  expect(await readersAfter(11)).toEqual(['ana', 'wes'])

  return group
}

it('waits for the daily limit, and then leaves out someone who has unsubscribed meanwhile', async () => {
  const { uma } = await atTheDailyLimit()

  valued(await setOwnSubscription(uma, 'off'))

  expect(await readersAfter(twoDays)).toEqual(['ana', 'dee', 'una', 'wes'])
})

it('drops what waits for the daily limit when sharing stops, also if it begins again', async () => {
  const { id, olga, write, pending } = await atTheDailyLimit()

  valued(await stopSharing(olga, id))
  await write(shareNotes)

  expect(await readersAfter(twoDays)).toEqual(['ana', 'wes'])
  expect((await pending())?.offer).toMatchObject({ count: 3 })
})
