import { expect, it } from 'vitest'
import { cancelEvent } from '#domains/events/edit/commands'
import { queueMessageMails, saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { cancelRsvpByLink } from '#domains/events/rsvp/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, fromNow, hour, valued } from '#tests/support/community/factories'

it('gives guests in another time zone their own time in each email', async () => {
  const olga = await aMember('Olga', 'organizer')
  const event = await anEvent({ capacity: 1, startsAt: fromNow(20 * hour), endsAt: fromNow(21 * hour) })
  const comes = async (name: string) => {
    const { link } = await aRequest(event, `${name}@example.org`)
    valued(await actByRsvpLink(visitor, link, { action: 'confirm', name, timeZone: 'Asia/Tokyo' }, 'a test'))
    return link
  }
  const ana = await comes('ana')
  const bo = await comes('bo')
  /** The newest email, without the line breaks. */
  const newest = async (name: string) => {
    await deliver()
    const [mail] = await mailbox(`${name}@example.org`)
    return `${mail?.subject}: ${mail?.text.replace(/\s+/g, ' ')}`
  }
  valued(await cancelRsvpByLink(ana))
  expect(await newest('ana')).toMatch(/^RSVP canceled.*Your time: .*\(Tokyo\)/)
  const offer = await newest('bo')
  expect(offer).toMatch(/^A seat opened up.*Accept by [^.(]* PT \([^.(]* in Tokyo\)\..*Your time: .*\(Tokyo\)/)
  valued(await actByRsvpLink(visitor, bo, { action: 'accept' }, 'a test'))
  const said = { subject: 'Bring a mug', markdown: 'There’s no dishwasher.', going: true, intent: 'send' }
  const message = messageBody.parse({ id: newId(), eventId: event.id, ...said })
  valued(await saveOrSendMessage(olga, message))
  await queueMessageMails(message.id)
  expect(await newest('bo')).toMatch(/^Bring a mug.*Your time: .*\(Tokyo\)/)
  valued(await cancelEvent(olga, event.id, 'The room is gone.'))
  expect(await newest('bo')).toMatch(/^Canceled.*Your time: .*\(Tokyo\)/)
  expect(await db().rsvp.count({ where: { timeZone: 'Asia/Tokyo' } })).toBe(2)
})
