import { expect, it } from 'vitest'
import { assignModerator } from '#domains/events/roles/moderators'
import { setRole } from '#domains/people/commands'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { accepted, run } from '#tests/integration/support/board'
import { aLife, claimOf } from '#tests/integration/support/life'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

const leave = (actor: Member) => deleteOwnAccount(actor, { email: actor.email, words: false })

it('includes all data about a person, and none about others', async () => {
  const { ana, bo } = await aLife()
  const data = valued(await getOwnData(ana))
  expect(data).toMatchObject({
    profile: { name: 'Anastasia', email: ana.email },
    sessions: [{ id: ana.sessionId }],
    eventsYouAnswered: [{ status: 'going', event: { title: 'Coffee Chat' } }],
    eventsYouModerate: [{ title: 'Coffee Chat' }],
    yourRolesAtEvents: [{ role: 'host', event: { title: 'Coffee Chat' } }],
    invitationsToModerate: [{ event: { title: 'Coffee Chat' } }],
    formsSentUnderYourAddress: [{ topic: 'Her topic' }],
    boards: [{ topics: [{ title: 'Her topic' }], lines: [{ text: 'Her line' }], votesForTopics: ['Her topic'] }],
    offersUnderYourAddress: [{ answers: { room: 'At home' } }],
    reportsUnderYourAddress: [{ what: 'Something' }],
    whatYouDidAtTheDesk: [{ act: 'notes-saved' }],
  })
  const text = JSON.stringify(data)
  expect(text).not.toMatch(new RegExp(`His line|${bo.id}|${bo.email}`))
  expect(codeOf(await getOwnData(visitor))).toBe('sign-in-first')
  valued(await leave(ana))
  expect(codeOf(await getOwnData(ana))).toBe('sign-in-first')
})

it("includes organizers' notes on reports, and the boards' log of their actions", async () => {
  const { ana, bo, event, topic } = await aLife()
  await db().report.updateMany({ where: { contact: ana.email }, data: { note: 'We spoke to both.' } })
  const her = await db().participant.findFirstOrThrow({ where: { boardId: event.id, personId: ana.id } })
  const action = { kind: 'action', text: 'Measure it', ownerId: her.id } as const
  accepted(await run(claimOf(bo), event.id, { type: 'add-line', topicId: topic.id, ...action }))
  const data = valued(await getOwnData(ana))
  expect(data.reportsUnderYourAddress).toMatchObject([{ note: 'We spoke to both.' }])
  const [board] = data.boards as { whatYouDid: { what: string }[]; actionsYouTookOn: object[] }[]
  expect(board?.whatYouDid.map(({ what }) => what)).toEqual(expect.arrayContaining(['join', 'vote', 'add-line']))
  expect(board?.actionsYouTookOn).toMatchObject([{ text: 'Measure it' }])
})

it("shows organizers' actions about a person, without their names", async () => {
  const [olga, mia, event] = [await aMember('Olga', 'organizer'), await aMember('Mia'), await anEvent()]
  valued(await setRole(olga, { personId: mia.id, role: 'organizer' }))
  valued(await assignModerator(olga, event.id, mia.email))
  valued(await setRole(olga, { personId: (await aMember('Bo')).id, role: 'organizer' }))
  const data = valued(await getOwnData(mia))
  expect(data.whatWasDoneAboutYouAtTheDesk).toMatchObject([
    { act: 'role-changed', subjectId: mia.id, detail: { role: 'organizer' } },
    { act: 'moderator-chosen', subjectId: event.id },
  ])
  expect(JSON.stringify(data)).not.toContain(olga.id)
})

it('shows text that a moderator hid or removed only to its author', async () => {
  const [ana, bo, mo] = [await aMember('Ana'), await aMember('Bo'), await aMember('Mo', 'organizer')]
  const { id } = await anEvent()
  const topics: string[] = []
  for (const title of ['Rude', 'Wrong', 'Kind']) {
    accepted(await run(claimOf(bo), id, { type: 'propose', title }))
    topics.push((await db().topic.findFirstOrThrow({ where: { boardId: id, title } })).id)
  }
  for (const topicId of topics)
    accepted(await run(claimOf(ana), id, { type: 'add-line', topicId, kind: 'note', text: 'So' }))
  const [rude = '', wrong = '', kind = ''] = topics
  accepted(await run(claimOf(ana), id, { type: 'vote', topicId: rude }))
  accepted(await run(claimOf(ana), id, { type: 'vote', topicId: kind }))
  accepted(await run(claimOf(mo), id, { type: 'hide', what: 'topic', targetId: rude }))
  accepted(await run(claimOf(mo), id, { type: 'remove-topic', topicId: wrong }))
  const hers = JSON.stringify(valued(await getOwnData(ana)))
  expect(hers).toMatch(/Hidden by a moderator.*Kind/)
  expect(hers).not.toMatch(/Rude|Wrong/)
  expect(JSON.stringify(valued(await getOwnData(bo)))).toMatch(/Rude.*Wrong.*Kind/)
})
