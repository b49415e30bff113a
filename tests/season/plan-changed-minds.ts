import * as fc from 'fast-check'
import { cancelRsvpAsMember, rsvpAsMember, undoCancelAsMember } from '#domains/events/rsvp/commands'
import { renumberSeries, restoreSeriesDate, skipSeriesDate } from '#domains/events/series/commands'
import { send } from '#tests/season/boards'
import { inOrder, type Plan } from '#tests/season/plan'
import { atLatest, type Scene, settle, step, type UserScene } from '#tests/season/step'
import { castVote, proposeTopic } from '#tests/season/steps-board'
import { rsvpToNext, stepAbout } from '#tests/season/steps-empty-seat'
import * as time from '#tests/season/steps-time'
import { findUser } from '#tests/season/users'
import { isOver, type Name, names, periodOf, type StoredEvent, type World } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

function upcomingDate(world: World, at: number): StoredEvent & { seriesDate: string } {
  const event = world.events.filter((one) => one.seriesDate && !isOver(one))[at]
  if (!event?.seriesDate) throw new Error('The series has too few dates.')
  return { ...event, seriesDate: event.seriesDate }
}

function onNextBoard({ world, person }: Scene): UserScene {
  const event = upcomingDate(world, 0)
  const user = findUser(world, event, person.name as Name)
  if (!user) throw new Error(`${person.name} has no browser.`)
  return { world, user, event }
}

const propose = (name: Name) =>
  stepAbout(name, 'PERSON proposes a topic for the next event', (scene) => proposeTopic(onNextBoard(scene), false))

const voteAndCancel = (name: Name) =>
  stepAbout(name, 'PERSON votes early for the next event, and cancels', async (scene) => {
    const board = onNextBoard(scene)
    valued(await castVote(board, 0))
    await settle(scene.world)
    return cancelRsvpAsMember(scene.person, board.event.id)
  })

const endVoting = step('The organizer ends voting at EVENT', {}, async ({ world, event }) => {
  const user = findUser(world, event, 'organizer')
  return user ? send({ world, user, event }, () => ({ type: 'set-phase', phase: 'discussing' })) : null
})

const comeBack = (name: Name) =>
  stepAbout(name, 'PERSON undoes their cancellation of EVENT', ({ person, event }) =>
    undoCancelAsMember(person, event.id),
  )

const restoreAndRenumber = (name: Name) =>
  stepAbout(
    name,
    'A date is skipped, and restored and renumbered after PERSON RSVPs to the next',
    async ({ world, person }) => {
      const [{ id, seriesDate }, later] = [upcomingDate(world, 1), upcomingDate(world, 2)]
      valued(await skipSeriesDate(world.organizer, world.seriesId, seriesDate))
      world.calledOff.add(periodOf(world, seriesDate))
      await settle(world)
      valued(await rsvpAsMember(person, later.id))
      await settle(world)

      valued(await restoreSeriesDate(world.organizer, world.seriesId, seriesDate))
      world.calledOff.delete(periodOf(world, seriesDate))
      world.openedByHand.add(id)
      await settle(world)
      return renumberSeries(world.organizer, world.seriesId)
    },
  )

const [away, back, author] = names

/** An organizer takes back a skip. Two guests vote early and cancel, and one of them takes that back after the vote. */
export const changedMindsPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', repeat: 'weekly' }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(
    restoreAndRenumber(author),
    propose(author),
    ...[away, back].flatMap((name) => [rsvpToNext(name), voteAndCancel(name)]),
    time.meetingStarts,
    atLatest(inOrder(endVoting, comeBack(back))),
  ),
})
