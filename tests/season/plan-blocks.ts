import * as fc from 'fast-check'
import { addGuest } from '#domains/events/guests/commands'
import { saveOrSendMessage } from '#domains/events/messages/commands'
import { messageBody } from '#domains/events/messages/schema'
import { blockPerson, unblockByAddress, unblockPerson } from '#domains/organize/commands-block-person'
import { unsubscribe } from '#domains/people/subscriptions/commands'
import { makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { newId } from '#lib/ids'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { inOrder, type Plan } from '#tests/season/plan'
import { step } from '#tests/season/step'
import { stepAbout } from '#tests/season/steps-empty-seat'
import * as time from '#tests/season/steps-time'
import { signIn } from '#tests/season/users'
import { type Name, names } from '#tests/season/world'
import { aPerson, codeOf, valued } from '#tests/support/community/factories'

const [returning, leaving] = names

const block = (name: Name) =>
  stepAbout(name, 'PERSON is blocked', ({ world, person }) => {
    person.blocked = true
    return blockPerson(world.organizer, person.id)
  })

const unblock = (name: Name) =>
  stepAbout(name, 'PERSON is unblocked', async ({ world, person }) => {
    valued(await unblockPerson(world.organizer, person.id))
    person.blocked = false
    await signIn(person)
    return ok(null)
  })

const unsubscribeByLink = (name: Name) =>
  stepAbout(name, 'PERSON unsubscribes by an old link', async ({ person }) => {
    person.unsubscribed = true
    return unsubscribe(makeUnsubscribeToken(person.id))
  })

const eraseBlocked = step(
  'Someone is blocked, erased, refused at EVENT and unblocked',
  {},
  async ({ world, event }) => {
    const { id: personId, name, email } = await aPerson('Trent')
    valued(await blockPerson(world.organizer, personId))
    valued(await deletePersonAsOrganizer(world.organizer, { personId, email, words: false }))

    if (codeOf(await addGuest(world.organizer, event.id, { name, email })) !== 'removed')
      throw new Breach('A block outlasts the erasure', name)

    return ok(valued(await unblockByAddress(world.organizer, email)))
  },
)

const writeToSubscribers = step('Subscribers get a message about the next event', {}, async ({ world }) => {
  const eventId = world.events.find(({ status }) => status === 'published')?.id
  const text = { id: newId(), eventId, subject: 'See you soon', markdown: 'Bring a mug.', intent: 'send' }
  return ok(valued(await saveOrSendMessage(world.organizer, messageBody.parse({ ...text, subscribers: true }))))
})

/** Two subscribers are blocked and unblocked, and one unsubscribes in between. A message goes out before and after Unblock. */
export const blocksPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly', capacity: 3 }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    block(returning),
    block(leaving),
    writeToSubscribers,
    time.wait,
    unsubscribeByLink(leaving),
    unblock(returning),
    unblock(leaving),
    eraseBlocked,
    writeToSubscribers,
    time.wait,
  ),
})
