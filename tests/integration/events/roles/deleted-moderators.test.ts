import { expect, it } from 'vitest'
import { volunteerForRole } from '#domains/events/roles/commands'
import { assignRole } from '#domains/events/roles/commands-assign'
import { assignModerator } from '#domains/events/roles/moderators'
import { deleteOwnAccount, deletePersonAsOrganizer } from '#domains/privacy/commands'
import { db } from '#lib/db/client'
import { deliver, mailbox, outbox, wordsOf } from '#tests/integration/support/mails'
import { threeEvents } from '#tests/integration/support/three-events'
import { aMember, anEvent, day, fromNow, valued } from '#tests/support/community/factories'

type Member = Awaited<ReturnType<typeof aMember>>

const hour = day / 24
const between = (start: number, end: number) => ({ startsAt: fromNow(start), endsAt: fromNow(end) })

async function aModeratorOf(...events: { id: string }[]) {
  const [olga, mo] = [await aMember('Olga', 'organizer'), await aMember('Moquill')]
  for (const { id } of events) valued(await assignModerator(olga, id, mo.email))
  return { olga, mo }
}

async function deleteAccountOf(member: Member): Promise<void> {
  valued(await deleteOwnAccount(member, { email: member.email, words: false }))
}

async function noticesTo({ email }: Member) {
  await deliver()
  return (await mailbox(email)).filter(({ subject }) => subject.startsWith('A moderator left'))
}

it('tells every organizer which event lost its moderator, and not who that was', async () => {
  const event = await anEvent({ title: 'Tea' })
  const { olga, mo } = await aModeratorOf(event)
  const otto = await aMember('Otto', 'organizer')
  await deleteAccountOf(mo)

  for (const organizer of [olga, otto]) {
    const notices = await noticesTo(organizer)
    expect(notices).toMatchObject([{ subject: 'A moderator left: Tea' }])
    expect(notices[0]?.text).toContain('It has no moderator now.')
    expect(notices[0]?.text).toContain(`/organize/events/${event.id}/moderators`)
    expect(wordsOf(notices[0]) + JSON.stringify(await outbox())).not.toMatch(new RegExp(`moquill|${mo.id}`, 'i'))
  }
})

it('leaves out the organizer who deleted the account', async () => {
  const { olga, mo } = await aModeratorOf(await anEvent())
  const otto = await aMember('Otto', 'organizer')
  valued(await deletePersonAsOrganizer(olga, { personId: mo.id, email: mo.email, words: false }))

  expect((await outbox('moderator-deleted')).map(({ recipient }) => recipient)).toEqual([otto.email])
})

it('names the dates of a series in one email, soonest first, each with its remaining moderators', async () => {
  const { olga, first, second } = await threeEvents()
  const [mo, di] = [await aMember('Mo'), await aMember('Di')]
  for (const id of [second, first]) valued(await assignModerator(olga, id, mo.email))
  valued(await assignModerator(olga, second, di.email))
  await deleteAccountOf(mo)

  const notices = await noticesTo(olga)
  expect(notices).toMatchObject([{ subject: 'A moderator left 2 events' }])
  expect(notices[0]?.text).toMatch(/January 8.*\nIt has no moderator now\.[\s\S]*February 12.*\nModerator: Di\n/)
})

it('names drafts and running events, but no past or canceled ones', async () => {
  const { olga, mo } = await aModeratorOf(
    await anEvent({ title: 'Unpublished', status: 'draft' }),
    await anEvent({ title: 'Running', ...between(-hour, hour) }),
    await anEvent({ title: 'Earlier', ...between(-2 * day, -2 * day + hour) }),
    await anEvent({ title: 'Dropped', status: 'cancelled' }),
  )
  await deleteAccountOf(mo)

  const [notice] = await noticesTo(olga)
  expect(notice?.text.match(/Unpublished|Running|Earlier|Dropped/g)).toEqual(['Running', 'Unpublished'])
})

it('queues nothing for someone who moderated only past events', async () => {
  const { mo } = await aModeratorOf(await anEvent(between(-2 * day, -2 * day + hour)))
  await deleteAccountOf(mo)

  expect(await outbox('moderator-deleted')).toEqual([])
})

it('sends nothing if the events end, or are canceled or deleted, while the email waits', async () => {
  const [ended, canceled, deleted] = [await anEvent(), await anEvent(), await anEvent({ status: 'draft' })]
  const { olga, mo } = await aModeratorOf(ended, canceled, deleted)
  await deleteAccountOf(mo)
  expect(await outbox('moderator-deleted')).toHaveLength(1)

  await db().event.update({ where: { id: ended.id }, data: between(-2 * day, -2 * day + hour) })
  await db().event.update({ where: { id: canceled.id }, data: { status: 'cancelled' } })
  await db().event.delete({ where: { id: deleted.id } })
  expect(await noticesTo(olga)).toEqual([])
})

it('sends nothing to an organizer who steps down while the email waits', async () => {
  const { olga, mo } = await aModeratorOf(await anEvent({ status: 'draft' }))
  const otto = await aMember('Otto', 'organizer')
  await deleteAccountOf(mo)
  await db().person.update({ where: { id: otto.id }, data: { role: 'member' } })

  expect([(await noticesTo(olga)).length, (await noticesTo(otto)).length]).toEqual([1, 0])
})

it('counts an invitation to moderate that was not accepted yet', async () => {
  const event = await anEvent()
  const { olga, mo } = await aModeratorOf()
  await db().moderatorInvitation.create({ data: { eventId: event.id, email: mo.email } })
  await deleteAccountOf(mo)

  expect(await noticesTo(olga)).toHaveLength(1)
})

it('leaves other roles, and an offer to moderate, to the email about roles', async () => {
  const event = await anEvent({ wantedModerators: 1 })
  const { olga, mo } = await aModeratorOf()
  valued(await assignRole(olga, event.id, { role: 'host', email: mo.email }))
  valued(await volunteerForRole(mo, event.id, 'moderator'))
  await deleteAccountOf(mo)

  expect(await outbox('moderator-deleted')).toEqual([])
  expect((await outbox('event-roles-changed')).at(-1)?.payload).toMatchObject({ change: 'returned' })
})
