import { expect, it } from 'vitest'
import { takenBackTitle } from '#domains/board/model/state'
import { getBoard } from '#domains/board/queries'
import { publishNotes, startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { searchSite } from '#domains/search/queries'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { accepted, aGuest, aMember, aTopic, run, stranger } from '#tests/integration/support/board'
import { aClosedMeeting, actorOf, aMeeting, aRecentMeeting } from '#tests/integration/support/closed-meeting'

/** The kinds found by a visitor, a member, a moderator of the event, and an organizer; also with a typo, and by date. */
async function foundBy(meeting: Awaited<ReturnType<typeof aMeeting>>, typed: string): Promise<string[]> {
  const { member, moderator, organizer } = meeting
  return Promise.all([visitor, member, moderator, organizer].map((actor) => kinds(actor, typed)))
}

async function kinds(actor: Actor, typed: string): Promise<string> {
  const [exact, mistyped] = await Promise.all(
    [typed, `${typed}e`].map(async (q) => {
      const { results, similar, more } = accepted(await searchSite(actor, q))
      if (results.length === 0) expect({ similar, more }).toEqual({ similar: false, more: false })
      return results
        .map(({ kind }) => kind)
        .toSorted()
        .join(' ')
    }),
  )
  expect(mistyped).toBe(exact)
  // People have no date.
  expect(await kindsByDate(actor, typed)).toBe(exact === 'person' ? '' : exact)
  return exact ?? ''
}

/** A date alone has queries of its own. The kinds that it lists with this word in them. */
async function kindsByDate(actor: Actor, word: string): Promise<string> {
  const { results, more } = accepted(await searchSite(actor, 'after:2000'))
  expect(more).toBe(false)
  return results
    .filter(({ title, excerpt }) => JSON.stringify([title, excerpt]).toLowerCase().includes(word))
    .map(({ kind }) => kind)
    .toSorted()
    .join(' ')
}

const nobody = ['', '', '', '']
const everybody = (kind: string) => [kind, kind, kind, kind]
const organizers = (kind: string) => ['', '', '', kind]

it('finds draft events and their topics for organizers only', async () => {
  const meeting = await aMeeting()
  const { eventId: id } = meeting
  await aTopic(meeting.olga.claim, id, 'Gossip protocols')
  await db().event.update({ where: { id }, data: { title: 'Membership night' } })
  expect(await foundBy(meeting, 'membership')).toEqual(everybody('event'))
  expect(await foundBy(meeting, 'gossip')).toEqual(everybody('topic'))
  await db().event.update({ where: { id }, data: { status: 'cancelled' } })
  expect(await foundBy(meeting, 'membership')).toEqual(everybody('event'))
  await db().event.update({ where: { id }, data: { status: 'draft' } })
  expect(await foundBy(meeting, 'membership')).toEqual(organizers('event'))
  expect(await foundBy(meeting, 'gossip')).toEqual(organizers('topic'))
})

it('never finds the link to join an event or the code of its board', async () => {
  const meeting = await aMeeting()
  const { eventId: id } = meeting
  await db().event.update({ where: { id }, data: { joinUrl: 'https://example.org/secretroom' } })
  await db().board.update({ where: { id }, data: { joinCode: 'QXZKWV' } })
  expect(await foundBy(meeting, 'secretroom')).toEqual(nobody)
  expect(await foundBy(meeting, 'qxzkwv')).toEqual(nobody)
})

it('finds no topic that was hidden, removed, merged or withdrawn', async () => {
  const meeting = await aMeeting()
  const { eventId: boardId, olga } = meeting
  const topicId = await aTopic(olga.claim, boardId, 'Gossip protocols')
  accepted(await run(olga.claim, boardId, { type: 'hide', what: 'topic', targetId: topicId }))
  expect(await foundBy(meeting, 'gossip')).toEqual(nobody)
  await db().topic.updateMany({ data: { hidden: false } })
  expect(await foundBy(meeting, 'gossip')).toEqual(everybody('topic'))
  for (const status of ['removed', 'merged'] as const) {
    await db().topic.updateMany({ data: { status } })
    expect(await foundBy(meeting, 'gossip')).toEqual(nobody)
  }
  await db().topic.updateMany({ data: { status: 'open', title: takenBackTitle(), takenBack: true } })
  expect(await foundBy(meeting, 'taken')).toEqual(nobody)
})

it('finds topics that are hidden until the event starts for organizers only', async () => {
  const meeting = await aMeeting()
  const where = { id: meeting.eventId }
  await aTopic(meeting.olga.claim, meeting.eventId, 'Gossip protocols')
  await db().board.update({ where, data: { topicsHidden: true } })
  expect(await foundBy(meeting, 'gossip')).toEqual(organizers('topic'))
  accepted(await run(meeting.olga.claim, meeting.eventId, { type: 'set-phase', phase: 'voting' }))
  expect(await foundBy(meeting, 'gossip')).toEqual(everybody('topic'))
})

it('does not find topics by their author', async () => {
  const meeting = await aRecentMeeting()
  await aTopic(await aGuest(meeting.eventId, 'Zebedee'), meeting.eventId, 'Gossip protocols')
  expect(await foundBy(meeting, 'zebedee')).toEqual(nobody)
})

it('finds topics of a board without guests only if everyone can read them there', async () => {
  const meeting = await aMeeting()
  await aTopic(meeting.olga.claim, meeting.eventId, 'Gossip protocols')
  await db().board.update({ where: { id: meeting.eventId }, data: { admission: 'rsvps', locked: true } })
  const { topics } = accepted(await getBoard(stranger, meeting.eventId))
  expect(topics.map(({ title }) => title)).toEqual(['Gossip protocols'])
  expect(await foundBy(meeting, 'gossip')).toEqual(everybody('topic'))
})

it('finds published notes, and drafts and withdrawn ones for organizers only', async () => {
  const meeting = await aClosedMeeting()
  const { organizer, eventId } = meeting
  accepted(await startNotes(organizer, eventId))
  const markdown = '## Clocks\n\nEverything drifts eventually.'
  expect(await foundBy(meeting, 'drift')).toEqual(organizers('notes'))
  accepted(await publishNotes(organizer, eventId, { markdown, revision: 0 }))
  expect(await foundBy(meeting, 'eventually')).toEqual(everybody('topic'))
  accepted(await unpublishNotes(organizer, eventId, null))
  expect(await foundBy(meeting, 'eventually')).toEqual(organizers('notes'))
})

it('does not find a topic or a line in notes once a moderator has hidden it on the board', async () => {
  const meeting = await aClosedMeeting()
  const { organizer, eventId } = meeting
  accepted(await startNotes(organizer, eventId))
  const markdown = '## Quarrelsome clocks\n\n- They rudely drift\n\nAll of it was civilized.'
  accepted(await publishNotes(organizer, eventId, { markdown, revision: 0 }))
  await db().topic.updateMany({ where: { title: '# Clocks' }, data: { title: 'Quarrelsome clocks' } })
  await db().line.updateMany({ data: { text: 'They rudely drift' } })
  expect(await foundBy(meeting, 'rudely')).toEqual(everybody('topic'))
  await db().line.updateMany({ data: { hidden: true } })
  expect(await foundBy(meeting, 'rudely')).toEqual(nobody)
  await db().topic.updateMany({ where: { title: 'Quarrelsome clocks' }, data: { hidden: true } })
  expect(await foundBy(meeting, 'quarrelsome')).toEqual(nobody)
  expect(await foundBy(meeting, 'civilized')).toEqual(everybody('notes'))
  const [notes] = accepted(await searchSite(organizer, 'civilized')).results
  expect(JSON.stringify(notes?.excerpt)).not.toMatch(/rudely|Quarrelsome/)
})

it('does not find a hidden line that starts with a label', async () => {
  const meeting = await aClosedMeeting()
  const { organizer, eventId } = meeting
  accepted(await startNotes(organizer, eventId))
  accepted(
    await publishNotes(organizer, eventId, { markdown: '## Clocks\n\n- Takeaway: They rudely drift', revision: 0 }),
  )
  await db().line.updateMany({ data: { text: 'Takeaway: They rudely drift' } })
  expect(await foundBy(meeting, 'rudely')).toEqual(everybody('topic'))

  await db().line.updateMany({ data: { hidden: true } })
  expect(await foundBy(meeting, 'rudely')).toEqual(nobody)
})

it('finds resources for everyone, and drafts of library pages for organizers only', async () => {
  const meeting = await aMeeting()
  await db().resource.create({
    data: { id: newId(), slug: 'paxos', title: 'Paxos', kind: 'paper', line: 'A classic.', year: 2001 },
  })
  const page = { kind: 'article', title: 'Quorums', description: '', day: '2026-01-01', markdown: '', words: 0 }
  await db().entry.create({ data: { ...page, id: newId(), slug: 'quorums', tree: {}, sources: [], ideas: [] } })
  expect(await foundBy(meeting, 'paxos')).toEqual(everybody('resource'))
  expect(await foundBy(meeting, 'quorums')).toEqual(organizers('page'))
  await db().entry.updateMany({ data: { status: 'published' } })
  expect(await foundBy(meeting, 'quorums')).toEqual(everybody('page'))
})

it('does not count drafts for those who cannot see them', async () => {
  const { member, organizer } = await aMeeting()
  const page = { kind: 'article', title: 'Quorums', description: '', day: '2026-01-01', markdown: '', words: 0 }
  const drafts = Array.from({ length: 21 }, () => {
    const id = newId()
    return { ...page, id, slug: id, tree: {}, sources: [], ideas: [] }
  })
  await db().entry.createMany({ data: drafts })
  await db().entry.update({ where: { id: drafts[0]?.id ?? '' }, data: { status: 'published' } })
  const counted = async (actor: Actor) => {
    const { results, more } = accepted(await searchSite(actor, 'quorums'))
    return [results.length, more]
  }
  expect(await Promise.all([visitor, member, organizer].map(counted))).toEqual([
    [1, false],
    [1, false],
    [20, true],
  ])
})

it('finds people who chose it, for members only, until they are removed, hidden or deleted', async () => {
  const meeting = await aMeeting()
  const zora = await aMember('Zorabella')
  const set = (data: { findable?: boolean; removedAt?: Date | null; nameHidden?: boolean }) =>
    db().person.update({ where: { id: zora.personId }, data })
  expect(await foundBy(meeting, 'zorabella')).toEqual(nobody)
  await set({ findable: true })
  const members = ['', 'person', 'person', 'person']
  expect(await foundBy(meeting, 'zorabella')).toEqual(members)
  await set({ removedAt: new Date() })
  expect(await foundBy(meeting, 'zorabella')).toEqual(nobody)
  await set({ removedAt: null, nameHidden: true })
  expect(await foundBy(meeting, 'zorabella')).toEqual(nobody)
  await set({ nameHidden: false })
  expect(await foundBy(meeting, 'zorabella')).toEqual(members)
  expect(await kinds(actorOf(zora, 'member'), `${zora.personId.slice(0, 8)}`)).toBe('')
  await db().person.delete({ where: { id: zora.personId } })
  expect(await foundBy(meeting, 'zorabella')).toEqual(nobody)
})
