import { expect, it } from 'vitest'
import { getEvent } from '#domains/events/pages/queries'
import { cancelRsvpByLink, requestRsvp, rsvpAsMember } from '#domains/events/rsvp/commands'
import type { RsvpAction } from '#domains/events/schema'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { deliver, mailbox } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, codeOf, rsvpsOf, valued } from '#tests/support/community/factories'

const act = (link: string, action: RsvpAction) => actByRsvpLink(visitor, link, action, 'a test')

async function comes(event: Event, name: string, plusOnes: number): Promise<string> {
  const { link } = await aRequest(event, `${name}@example.org`)
  valued(await act(link, { action: 'confirm', name, plusOnes }))
  return link
}

const parties = async (event: Event) =>
  Object.fromEntries(
    (await rsvpsOf(event)).map(({ person, status, plusOnes }) => [person.name, `${status} ${1 + plusOnes}`]),
  )

it('seats parties together, and gives free seats to the first party that fits', async () => {
  const event = await anEvent({ capacity: 4, plusOnes: 3 })
  const ana = await comes(event, 'ana', 1)
  const bo = await comes(event, 'bo', 0)
  await comes(event, 'cy', 2)
  await comes(event, 'dee', 0)
  expect(await parties(event)).toEqual({ ana: 'going 2', bo: 'going 1', cy: 'waitlisted 3', dee: 'going 1' })
  expect(await getEvent(visitor, event.slug)).toMatchObject({ going: 4, waiting: 3, plusOnes: 3 })
  await comes(event, 'eve', 0)
  valued(await cancelRsvpByLink(bo))
  expect(await parties(event)).toMatchObject({ cy: 'waitlisted 3', eve: 'going 1' })
  valued(await cancelRsvpByLink(ana))
  expect(await parties(event)).toMatchObject({ cy: 'waitlisted 3' })
  await deliver()
  expect((await mailbox('ana@example.org')).map(({ subject }) => subject)).toContain('RSVP canceled: Coffee Chat')
  expect((await mailbox('cy@example.org'))[0]?.text).toContain('You need 3 seats together.')
})

it('changes a party if there are seats, and gives those that it no longer needs to others', async () => {
  const event = await anEvent({ capacity: 4, plusOnes: 3 })
  const ana = await comes(event, 'ana', 1)
  valued(await act(ana, { action: 'party', plusOnes: 3 }))
  const bo = await comes(event, 'bo', 1)
  expect(codeOf(await act(ana, { action: 'party', plusOnes: 4 }))).toBe('invalid')
  expect(await parties(event)).toEqual({ ana: 'going 4', bo: 'waitlisted 2' })
  valued(await act(ana, { action: 'party', plusOnes: 1 }))
  expect(await parties(event)).toEqual({ ana: 'going 2', bo: 'going 2' })
  expect(codeOf(await act(ana, { action: 'party', plusOnes: 2 }))).toBe('seats-taken')
  await deliver()
  expect((await mailbox('bo@example.org'))[0]?.text).toContain('You have 2 seats: yours, and one for your guest.')
  valued(await cancelRsvpByLink(bo))
  expect(codeOf(await act(bo, { action: 'party', plusOnes: 0 }))).toBe('not-confirmed')
})

it('saves the party, the answers and the name of one form together, or nothing', async () => {
  const event = await anEvent({ capacity: 2, plusOnes: 3, questions: 'Lunch?' })
  const ana = await comes(event, 'ana', 0)
  const saved = async () => {
    const [rsvp] = await rsvpsOf(event)
    return { plusOnes: rsvp?.plusOnes, answers: rsvp?.answers, named: rsvp?.named }
  }
  valued(await act(ana, { action: 'save', plusOnes: 1, answer1: 'Yes', named: true }))
  const first = { plusOnes: 1, answers: [{ question: 'Lunch?', answer: 'Yes' }], named: true }
  expect(await saved()).toEqual(first)
  expect(codeOf(await act(ana, { action: 'save', plusOnes: 2, answer1: 'No', named: false }))).toBe('seats-taken')
  expect(await saved()).toEqual(first)
  valued(await act(ana, { action: 'save', answer1: 'No' }))
  expect(await saved()).toEqual({ ...first, answers: [{ question: 'Lunch?', answer: 'No' }] })
})

it('lets no one bring more people than the organizer allows', async () => {
  const event = await anEvent({ plusOnes: 1 })
  const wish = { name: 'Ana', email: 'ana@example.org', plusOnes: 2 }
  expect(await requestRsvp(event.slug, wish)).toMatchObject({
    failure: { fields: { plusOnes: ['You can bring up to 1 person.'] } },
  })
  expect(codeOf(await rsvpAsMember(await aMember('Mia'), event.id, { plusOnes: 2 }))).toBe('invalid')
  valued(await requestRsvp(event.slug, { ...wish, plusOnes: 1 }))
  await db().event.update({ where: { id: event.id }, data: { plusOnes: 0 } })
  await deliver()
  const link = /\/rsvp\/([\w.%-]+)/.exec((await mailbox('ana@example.org'))[0]?.text ?? '')?.[1] ?? ''
  valued(await act(decodeURIComponent(link), { action: 'confirm' }))
  expect(await parties(event)).toEqual({ Ana: 'going 1' })
})
