import { expect, it } from 'vitest'
import { createEvent, editEvent, publishEvent } from '#domains/events/edit/commands'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { db } from '#lib/db/client'
import { invitations } from '#tests/integration/support/invitations'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, valued } from '#tests/support/community/factories'

const typed = {
  title: 'Chat',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'America/Los_Angeles',
  mode: 'in-person',
  place: 'Back room',
}
const read = (id: string) => db().event.findUniqueOrThrow({ where: { id } })

/** Creates a published event with Ana as a guest, and a function that edits it. */
async function aMeeting() {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const { id } = valued(await createEvent(olga, eventBody.parse(typed)))
  valued(await publishEvent(olga, id))
  valued(await rsvpAsMember(ana, id))
  await deliver()
  const save = async (change: Partial<typeof typed & { joinUrl: string }>) =>
    editEvent(olga, id, (await read(id)).revision, eventBody.parse({ ...typed, ...change }))
  return { id, save }
}

it('does not move an event with guests into the past without notice', async () => {
  const { id, save } = await aMeeting()
  expect(await save({ date: '2023-04-06' })).toMatchObject({
    failure: { fields: { date: [expect.stringContaining('cancel the event')] } },
  })
  expect(await read(id)).toMatchObject({ date: '2099-07-09', sequence: 0 })
})

it('mails guests old and new time and place, with time zones', async () => {
  const { save } = await aMeeting()
  valued(await save({ timeZone: 'Europe/Berlin', place: 'Front room' }))
  await deliver()
  const [mail] = await mailbox('ana@example.org')
  expect(mail?.subject).toBe('Changed: Chat')
  expect(mail?.text).toContain(
    [
      'The time and place changed.\n',
      'New time: Thursday, July 9, 6:00 – 7:00\u00a0PM (Berlin)',
      'It was: Thursday, July 9, 6:00 – 7:00\u00a0PM PT\n',
      'New place: Front room',
      'It was: Back room',
    ].join('\n'),
  )
  expect((await invitations('ana@example.org')).slice(-1)).toMatchObject([
    { method: 'REQUEST', sequence: 1, start: new Date('2099-07-09T16:00:00Z') },
  ])
})

it('writes the time as the site has chosen', async () => {
  const { save } = await aMeeting()
  await db().site.create({ data: { name: 'Kaffee', tagline: '', frequency: '', timeZone: 'UTC', hourCycle: 'h23' } })
  valued(await save({ place: 'Front room' }))
  await deliver()
  const [mail] = await mailbox('ana@example.org')
  expect(mail?.text).toContain('Thursday, July 9, 18:00 – 19:00\nFront room')
})

it('mails guests a new title, also for their calendar', async () => {
  const { save } = await aMeeting()
  valued(await save({ title: 'Tea' }))
  await deliver()
  const [mail] = await mailbox('ana@example.org')
  expect(mail?.subject).toBe('Changed: Tea')
  expect(mail?.text).toContain('The title changed.\n\nNew title: Tea\nIt was: Chat\n')
  expect((await invitations('ana@example.org')).slice(-1)).toMatchObject([
    { method: 'REQUEST', sequence: 1, summary: 'Tea, Quorum' },
  ])
})

it('tells guests of a new link to join only if their calendar still has the old one', async () => {
  const { save } = await aMeeting()
  const changes: string[][] = []
  for (const change of [
    { mode: 'hybrid', joinUrl: 'https://example.org/room' },
    { mode: 'hybrid', joinUrl: 'https://example.org/other' },
    { mode: 'hybrid', joinUrl: 'https://example.org/third' },
    { mode: 'in-person' },
  ]) {
    const before = (await mailbox('ana@example.org')).length
    // Invitations of an earlier release had the meeting’s own address.
    if (change.joinUrl?.endsWith('other')) await db().rsvp.updateMany({ data: { hasJoinLink: false } })
    valued(await save(change))
    await deliver()
    const mails = await mailbox('ana@example.org')
    const parts = mails.length > before ? (mails[0]?.text.split('\n\n') ?? []) : []
    const last = parts.findIndex((part) => part.startsWith('Chat\n'))
    changes.push(parts.slice(0, Math.max(0, last)))
  }
  expect(changes).toEqual([
    [
      'The way to join and link to join changed.',
      'We now meet in person and online.\nIt was: in person only',
      'There’s a link to join now.',
    ],
    ['The link to join changed.', 'The link to join is a new one.'],
    [],
    ['The way to join changed.', 'We now meet in person only.\nIt was: in person and online'],
  ])
  expect((await mailbox('ana@example.org'))[0]?.text).not.toContain('example.org/other')
})
