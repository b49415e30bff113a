import { expect, it } from 'vitest'
import { getNotesEmails } from '#domains/events/notes-recipients/queries'
import { setEmailsPerDay } from '#domains/mail/daily-limit'
import { publishNotes, shareNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { runNotesAction } from '#domains/notes/editing/commands-api'
import { emailNewLink } from '#domains/notes/editing/commands-emails'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { blockPerson } from '#domains/organize/commands-block-person'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { db } from '#lib/db/client'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { stopSharing } from '#tests/integration/support/notes'
import { setClock } from '#tests/season/clock'
import { codeOf, valued } from '#tests/support/community/factories'
import { aSmallGroup, morning, readersAfter } from './small-group.ts'

shareMovingClock(morning)

const everyone = ['ana', 'dee', 'uma', 'una', 'wes']

/** A guest and four subscribers were emailed a link, and the notes have got a new one since. */
async function sharedAgain() {
  const group = await aSmallGroup()
  const { id, olga, write } = group
  const shareAgain = async () => {
    await setClock(Date.now() + 60_000)
    valued(await stopSharing(olga, id))
    await write(shareNotes)
  }

  await write(shareNotes, { emailsSubscribers: true })
  expect(await readersAfter(11)).toEqual(everyone)
  await db().localMail.deleteMany()
  await shareAgain()

  return { ...group, shareAgain, emails: () => getNotesEmails(olga, id) }
}

it('counts who has a dead link, and emails them the new one once, when an organizer asks', async () => {
  const { id, olga, ana, link, emails } = await sharedAgain()
  expect(await readersAfter(11)).toEqual([])
  expect(await emails()).toMatchObject({ sent: 0, withOldLink: 5, dueNewLink: 5 })
  expect(codeOf(await emailNewLink(ana, id))).toBe('organizers-only')

  const byFormAndApi = [emailNewLink(olga, id), runNotesAction(olga, id, { action: 'send-new-link' })]
  for (const answer of await Promise.all(byFormAndApi)) valued(answer)

  expect(await readersAfter(0)).toEqual(everyone)
  for (const { recipient, text } of await db().localMail.findMany()) {
    expect(text).toContain(await link())
    expect(text.includes('/unsubscribe/'), recipient).toBe(recipient !== ana.email)
  }
  expect(await emails()).toMatchObject({ sent: 5, withOldLink: 0, dueNewLink: 0 })
})

it('leaves out whoever was blocked or has unsubscribed, also while their email waits', async () => {
  const { id, olga, ana, dee, uma, emails } = await sharedAgain()
  valued(await blockPerson(olga, ana.id))
  valued(await setOwnSubscription(dee, 'off'))
  expect(await emails()).toMatchObject({ withOldLink: 5, dueNewLink: 3 })

  valued(await emailNewLink(olga, id))
  valued(await setOwnSubscription(uma, 'off'))

  expect(await readersAfter(0)).toEqual(['una', 'wes'])
})

it('gives no shared link to those who only got the notes because they were published', async () => {
  const { id, olga, write } = await aSmallGroup()
  await write(publishNotes)
  expect(await readersAfter(11)).toEqual(['ana', 'bo', 'dee', 'wes'])
  await db().localMail.deleteMany()
  await setClock(Date.now() + 60_000)
  valued(await unpublishNotes(olga, id, null))
  await write(shareNotes)

  expect(await getNotesEmails(olga, id)).toMatchObject({ sent: 0, withOldLink: 4, dueNewLink: 1 })
  valued(await emailNewLink(olga, id))
  expect(await readersAfter(11)).toEqual(['ana'])
})

it('drops emails that wait once their link has ended too, and offers them again', async () => {
  const { id, olga, shareAgain, emails } = await sharedAgain()
  valued(await setEmailsPerDay(olga, 100))
  valued(await emailNewLink(olga, id))
  expect(await emails()).toMatchObject({ sent: 2, held: 3, withOldLink: 0 })

  await shareAgain()

  expect(await emails()).toMatchObject({ sent: 0, held: 0, withOldLink: 5, dueNewLink: 5 })
  expect(await readersAfter(11)).toEqual([])
})

it('has nothing to send for a draft, or for published notes, to which old links lead', async () => {
  const { id, olga, write, emails } = await sharedAgain()
  valued(await stopSharing(olga, id))
  expect(codeOf(await emailNewLink(olga, id))).toBe('not-published')

  await write(publishNotes)
  valued(await emailNewLink(olga, id))

  expect(await emails()).toMatchObject({ sent: 5, withOldLink: 0 })
  expect(await readersAfter(0)).toEqual([])
})

it('doesn’t count a thank-you that was still queued, since that gets the new link', async () => {
  const { id, olga, write } = await aSmallGroup()
  await write(shareNotes)
  await setClock(Date.now() + 11 * 60_000)
  await emailNotesToGuests(id)
  await setClock(Date.now() + 60_000)
  valued(await stopSharing(olga, id))
  await write(shareNotes)

  expect(await getNotesEmails(olga, id)).toMatchObject({ withOldLink: 0 })
  await setClock(Date.now() + 11 * 60_000)
  expect(await readersAfter(0)).toEqual(['ana'])
  expect(await getNotesEmails(olga, id)).toMatchObject({ sent: 1, withOldLink: 0 })
})
