import { expect, it } from 'vitest'
import { readsPrivateNotes } from '#domains/board/rules/policy'
import { getNotesEmails } from '#domains/events/notes-recipients/queries'
import { publishNotes, shareNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { emailNewLink, sendNotesEmailsNow } from '#domains/notes/editing/commands-emails'
import { emailNotesToGuests } from '#domains/notes/emails/commands'
import { db } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { newId } from '#lib/ids'
import { shareMovingClock } from '#tests/integration/support/moving-clock'
import { setClock } from '#tests/season/clock'
import { aMember, valued } from '#tests/support/community/factories'
import { aSmallGroup, morning, notesMailTo, readersAfter, takeaway } from './small-group.ts'

shareMovingClock(morning)

type RsvpState = Pick<Prisma.RsvpCreateManyInput, 'status' | 'awaitsApproval' | 'cancelledFrom' | 'cameAt'>
type OnBoard = Partial<Prisma.ParticipantCreateManyInput>

const withoutSeat = {
  waitlisted: { status: 'waitlisted' },
  unapproved: { status: 'waitlisted', awaitsApproval: true },
  declined: { status: 'cancelled', awaitsApproval: true },
  canceled: { status: 'cancelled', cancelledFrom: 'going' },
  removed: { status: 'cancelled' },
} satisfies Record<string, RsvpState>

/** The small group, and a way to add a guest who took part on its board. */
async function aGroupWithBoard() {
  const group = await aSmallGroup()
  const { id: eventId } = group
  await db().board.create({ data: { id: eventId, votesEach: 3, votesHidden: true, earlyVoting: false } })

  async function takesPart(name: string, rsvp: RsvpState, onBoard: OnBoard = {}) {
    const { id: personId } = await aMember(name)
    const participant = { id: newId(), boardId: eventId, personId, name, joinedAt: new Date(), attended: true }
    await db().participant.create({ data: { ...participant, listed: true, ...onBoard } })
    await db().rsvp.create({
      data: { id: newId(), eventId, personId, participantId: participant.id, queuedAt: new Date(), ...rsvp },
    })
    return personId
  }

  return { ...group, takesPart }
}

it('emails shared notes to no onlooker, and thanks them once the notes are published, unless they were removed', async () => {
  const { takesPart, write, pending } = await aGroupWithBoard()
  for (const [name, rsvp] of Object.entries(withoutSeat)) await takesPart(name, rsvp)
  await takesPart('nameless', withoutSeat.waitlisted, { personId: null, letIn: true })
  await takesPart('expelled', withoutSeat.waitlisted, { letIn: true, removedAt: new Date() })
  const blocked = await takesPart('blocked', withoutSeat.removed, { letIn: true })
  await db().person.update({ where: { id: blocked }, data: { removedAt: new Date() } })

  await write(shareNotes)
  expect(await pending()).toMatchObject({ guests: 1, others: 8 })
  expect(await readersAfter(11)).toEqual(['ana'])
  const quoting = await db().localMail.findMany({ where: { text: { contains: takeaway } } })
  expect(quoting.map(({ recipient }) => recipient)).toEqual(['ana@example.org'])

  await write(publishNotes)
  const others = ['bo', 'dee', 'wes', 'nameless', 'waitlisted', 'unapproved', 'declined', 'canceled']
  expect(await readersAfter(11)).toEqual(['ana', ...others].sort())
  expect((await notesMailTo('declined')).subject).toContain('Thanks for coming')
})

it('emails them to those without a seat who were let in, checked in or given a role', async () => {
  const { id, takesPart, write, pending } = await aGroupWithBoard()
  await takesPart('admitted', withoutSeat.declined, { letIn: true })
  await takesPart('checked', { ...withoutSeat.waitlisted, cameAt: new Date() })
  for (const [name, accepted] of Object.entries({ speaker: true, volunteer: false })) {
    const personId = await takesPart(name, withoutSeat.waitlisted)
    await db().eventRole.create({ data: { eventId: id, personId, role: 'speaker', accepted } })
  }

  await write(shareNotes)

  expect(await pending()).toMatchObject({ guests: 4 })
  expect(await readersAfter(11)).toEqual(['admitted', 'ana', 'checked', 'speaker'])
})

it('gives no new link to an onlooker who was thanked while the notes were published', async () => {
  const { id, olga, takesPart, write } = await aGroupWithBoard()
  await takesPart('onlooker', withoutSeat.waitlisted)
  await write(publishNotes)
  expect(await readersAfter(11)).toContain('onlooker')
  await db().localMail.deleteMany()
  await setClock(Date.now() + 60_000)
  valued(await unpublishNotes(olga, id, null))
  await write(shareNotes)

  expect(await getNotesEmails(olga, id)).toMatchObject({ dueNewLink: 1 })
  valued(await emailNewLink(olga, id))
  expect(await readersAfter(11)).toEqual(['ana'])
})

it('holds back an onlooker’s queued thank-you if the notes are only shared by the time it leaves', async () => {
  const { id, olga, takesPart, write } = await aGroupWithBoard()
  await takesPart('onlooker', withoutSeat.declined)
  await write(publishNotes)
  valued(await sendNotesEmailsNow(olga, id))
  await emailNotesToGuests(id)

  valued(await unpublishNotes(olga, id, null))
  await write(shareNotes)
  valued(await sendNotesEmailsNow(olga, id))
  expect(await readersAfter(0)).toEqual(['ana'])

  await write(publishNotes)
  expect(await readersAfter(11)).toContain('onlooker')
})

it('lets the same people read in SQL as on the board', async () => {
  const { id, takesPart } = await aGroupWithBoard()

  for (let bits = 0; bits < 2 ** 6; bits++) {
    const has = (bit: number) => (bits & (1 << bit)) !== 0
    const [belongs, checkedIn] = [has(0), has(1)]
    const onBoard = { attended: has(2), attendedEarly: has(3), letIn: has(4) }
    const rsvp = { status: belongs ? 'going' : 'waitlisted', cameAt: checkedIn ? new Date() : null } as const
    const personId = await takesPart(`guest${bits}`, rsvp, { ...onBoard, removedAt: has(5) ? new Date() : null })

    const attendee = { belongs, checkedIn, participant: { ...onBoard, removedAt: has(5) ? 1 : null } }
    const inSql = await db().$queryRaw`SELECT reads_private_notes(${id}::uuid, ${personId}::uuid) AS "reads"`
    expect(inSql, JSON.stringify(attendee)).toEqual([{ reads: readsPrivateNotes(attendee) }])
  }
})
