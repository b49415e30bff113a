import { expect, it } from 'vitest'
import { previewEditOrStatusChange } from '#domains/events/changes/queries'
import { cancelEvent, createEvent, editEvent, publishEvent, restoreEvent } from '#domains/events/edit/commands'
import { queueMessageMails, saveOrSendMessage, takeMessageOffRsvpPage } from '#domains/events/messages/commands'
import { getMessage, getRsvpPageMessages } from '#domains/events/messages/queries'
import { messageBody } from '#domains/events/messages/schema'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { eventBody } from '#domains/events/schema'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { seedEmptySite } from '#domains/sample/seed'
import type { Member } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { aMember, anEvent, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'

const inDays = (days: number) =>
  fromNow(days * day)
    .toISOString()
    .slice(0, 10)

/** A published event in 20 days, and what its organizer and guests do. */
async function anEvening(fields: object = {}) {
  const olga = await aMember('Olga', 'organizer')
  const times = { date: inDays(20), startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  const typed = { title: 'Tea', mode: 'in-person', place: '12 Main Street', ...times, ...fields }
  const { id } = valued(await createEvent(olga, eventBody.parse(typed)))
  valued(await publishEvent(olga, id))
  const read = () => db().event.findUniqueOrThrow({ where: { id } })

  return {
    olga,
    id,
    read,
    async guest(name: string, wish: object = {}) {
      const member = await aMember(name)
      valued(await rsvpAsMember(member, id, wish))
      return member
    },
    async send(subject: string, choices: object = { going: true }) {
      const message = messageBody.parse({
        id: newId(),
        eventId: id,
        subject,
        markdown: 'Hi',
        intent: 'send',
        ...choices,
      })
      valued(await saveOrSendMessage(olga, message))
      await queueMessageMails(message.id)
      return message.id
    },
    async edit(change: object) {
      valued(await editEvent(olga, id, (await read()).revision, eventBody.parse({ ...typed, ...change })))
    },
    async effectsOf(change: object) {
      const edit = { revision: (await read()).revision, input: eventBody.parse({ ...typed, ...change }) }
      return valued(await previewEditOrStatusChange(olga, id, { action: 'edit', ...edit })).effects
    },
    subjectsFor: async (guest: Member) => (await getRsvpPageMessages(id, guest.id)).map(({ subject }) => subject),
  }
}

async function seatMailOf({ email }: Member): Promise<string> {
  await deliver()
  return (await mailbox(email)).find(({ subject }) => /seat/.test(subject))?.text ?? 'no email'
}

it('shows a message to someone who moves up from the waitlist, and says so in their email', async () => {
  const evening = await anEvening({ capacity: '1' })
  const ana = await evening.guest('Ana')
  const bo = await evening.guest('Bo')
  expect(await seatMailOf(ana)).toMatch(/^Your seat is saved\. See you there\.\s+Tea/)

  await evening.send('Bring an ID')
  await evening.send('Sorry, we’re full', { waitlist: true })
  await evening.send('A draft', { going: true, intent: 'save' })
  await evening.send('A test', { going: true, intent: 'try' })
  await evening.send('For later', { going: true, date: inDays(19), time: '09:00' })
  expect(await evening.subjectsFor(bo)).toEqual([])

  valued(await cancelRsvpAsMember(ana, evening.id))

  expect(await evening.subjectsFor(bo)).toEqual(['Bring an ID'])
  expect(await evening.subjectsFor(ana)).toEqual([])
  expect(await seatMailOf(bo)).toMatch(/We sent guests a message about this event\..*\s+http\S+\/rsvp\/\S+#messages/)
})

it('shows only the messages for the guest’s kind of seat, latest first', async () => {
  const evening = await anEvening({ mode: 'hybrid', joinUrl: 'https://meet.example.org/tea', separateSeats: 'on' })
  const inRoom = await evening.guest('Ana', { mode: 'in-person' })
  const onCall = await evening.guest('Bo', { mode: 'online' })

  await evening.send('For all')
  await evening.send('The side door', { going: true, pool: 'in-person' })
  await evening.send('Mute yourself', { going: true, pool: 'online' })

  expect(await evening.subjectsFor(inRoom)).toEqual(['The side door', 'For all'])
  expect(await evening.subjectsFor(onCall)).toEqual(['Mute yourself', 'For all'])
})

it('keeps messages through an edit, but not through a move, even if the event moves back', async () => {
  const evening = await anEvening()
  const ana = await evening.guest('Ana')
  await evening.send('See you on Thursday')

  await evening.edit({ title: 'Green tea' })
  expect(await evening.subjectsFor(ana)).toEqual(['See you on Thursday'])

  await evening.edit({ date: inDays(21) })
  await evening.edit({ date: inDays(20) })
  await evening.send('Thursday after all')
  expect(await evening.subjectsFor(ana)).toEqual(['Thursday after all'])
})

it('says before a move which messages leave the RSVP pages', async () => {
  const evening = await anEvening()
  await evening.guest('Ana')
  await evening.send('A draft', { going: true, intent: 'save' })
  expect(await evening.effectsOf({ startTime: '18:15' })).toEqual([])

  await evening.send('Bring an ID')

  const warning = expect.stringMatching(/Bring an ID.* off the guests’ RSVP pages/)
  expect(await evening.effectsOf({ startTime: '18:15' })).toEqual([warning])
  expect(await evening.effectsOf({ place: 'Town library' })).toEqual([warning])
  expect(await evening.effectsOf({ endTime: '19:30' })).toEqual([])
})

it('drops messages with a new place, but not with a first one or a link to a map', async () => {
  const evening = await anEvening({ place: 'TBA' })
  const ana = await evening.guest('Ana')
  await evening.send('Use the side door')

  await evening.edit({ place: 'Corner Café' })
  await evening.edit({ place: 'Corner Café, https://maps.example.org/AbCd123' })
  expect(await evening.subjectsFor(ana)).toEqual(['Use the side door'])

  await evening.edit({ place: 'Town library' })
  expect(await evening.subjectsFor(ana)).toEqual([])
})

it('shows none while the event is canceled, and never those sent meanwhile', async () => {
  const evening = await anEvening()
  const ana = await evening.guest('Ana')
  await evening.send('Bring an ID')

  valued(await cancelEvent(evening.olga, evening.id, 'The café is closed.'))
  await evening.send('Sorry that it’s off')
  expect(await evening.subjectsFor(ana)).toEqual([])

  valued(await restoreEvent(evening.olga, evening.id))
  expect(await evening.subjectsFor(ana)).toEqual(['Bring an ID'])
})

it('shows none once the event is over', async () => {
  const evening = await anEvening()
  const ana = await evening.guest('Ana')
  await evening.send('Bring an ID')

  await db().event.update({ where: { id: evening.id }, data: { startsAt: fromNow(-2 * day), endsAt: fromNow(-day) } })

  expect(await evening.subjectsFor(ana)).toEqual([])
})

it('lets an organizer take one message off', async () => {
  const evening = await anEvening()
  const ana = await evening.guest('Ana')
  const wrong = await evening.send('Bring two IDs')
  await evening.send('One is enough')
  const isOnPage = async () =>
    valued(await getMessage(evening.olga, { eventId: evening.id, id: wrong, page: 1 }, readTopicTeaser)).onRsvpPage

  expect(codeOf(await takeMessageOffRsvpPage(evening.olga, wrong, (await anEvent()).id))).toBe('no-such-message')
  expect(await isOnPage()).toBe(true)

  valued(await takeMessageOffRsvpPage(evening.olga, wrong, evening.id))
  await queueMessageMails(wrong)

  expect(await isOnPage()).toBe(false)
  expect(await evening.subjectsFor(ana)).toEqual(['One is enough'])
})

it('gives a seated guest the public link for a colleague, unless the site is for members only', async () => {
  await seedEmptySite('Tea Club')
  const evening = await anEvening()
  const publicLink = `/events/${(await evening.read()).slug}\n`
  expect(await seatMailOf(await evening.guest('Ana'))).toContain(publicLink)

  await closeSite()

  const mail = await seatMailOf(await evening.guest('Bo'))
  expect(mail).toContain('Your seat is saved')
  expect(mail).not.toContain(publicLink)
})
