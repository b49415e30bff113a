import { isDeepStrictEqual } from 'node:util'
import { POST as declineRoute } from '#app/api/invitations/[token]/decline/route'
import { announceEvent } from '#domains/events/invitations/commands'
import { getTopicsToAccept } from '#domains/events/invitations/queries'
import { getTopicsMessage, sendTopicsMessage } from '#domains/events/messages/topics-message'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { invitationTokens } from '#tests/season/inbox'
import { hasStarted, meetingOf, recordAcceptedTopics } from '#tests/season/meetings'
import { pick, type Scene, settle, step, userStep, weighted, which } from '#tests/season/step'
import { setSubscription } from '#tests/season/steps-guests'
import { hasActiveRsvp, laptopOf } from '#tests/season/users'
import { isOver, labelOf, type Person, readEvents, rsvpOf, type StoredEvent, type World } from '#tests/season/world'
import { day } from '#tests/support/community/factories'

const rsvpsIn = (events: StoredEvent[]) => events.flatMap(({ rsvps }) => rsvps)

/** Presses a button on the page of the person's latest invitation. */
async function answer({ world, person, event }: Scene, action: 'decline' | 'undo') {
  const token = invitationTokens(person, event).at(-1)
  if (!token) return null
  world.history.push(`    it is ${person.name}`)

  const body = { action, startsAt: event.startsAt.toISOString() }
  const done = await post(laptopOf(world, person), declineRoute, { token }, body)
  if (!isDeepStrictEqual(rsvpsIn(world.events), rsvpsIn(await readEvents())))
    throw new Breach('Invitations: “Can’t make it” changes no RSVP', `${person.name}, ${labelOf(event)}`)
  if (!done.ok) return done

  const { declined, promisedNotes } = meetingOf(world, event)
  if (action === 'decline') declined.add(person.name)
  else declined.delete(person.name)

  if (action === 'undo') promisedNotes.delete(person.name)
  else if (!person.unsubscribed) promisedNotes.set(person.name, world.time)

  // The answer also stops news that is still queued.
  if (action === 'decline' && !world.workerRuns) world.untold.set(`${event.id} ${person.id}`, world.time)
  return done
}

const invitedTo = (world: World, event: StoredEvent) =>
  world.people.filter((person) => invitationTokens(person, event).length > 0)

export const decline = userStep(
  'Someone who is invited to EVENT can’t make it',
  ['organizer'],
  { which },
  async ({ world, event }, { which }) => {
    const person = pick(
      invitedTo(world, event).filter((one) => !rsvpOf(event, one)),
      which,
    )
    return person ? answer({ world, person, event }, 'decline') : null
  },
)

export const declineWithRsvp = step(
  'A guest of EVENT presses “Can’t make it” on a stale invitation page',
  {},
  async ({ world, event }) => {
    const person = invitedTo(world, event).find((one) => hasActiveRsvp(event, one))
    return person ? answer({ world, person, event }, 'decline') : null
  },
)

export const undoDecline = userStep(
  'Someone who can’t make it to EVENT takes that back',
  ['organizer'],
  {},
  async ({ world, event }) => {
    const person = world.people.find(({ name }) => meetingOf(world, event).declined.has(name))
    return person ? answer({ world, person, event }, 'undo') : null
  },
)

/** Someone with an RSVP to any upcoming event gets no invitation when they subscribe. */
function lacksInvitation(world: World, person: Person, event: StoredEvent): boolean {
  if (person.blocked || world.events.some((one) => !isOver(one) && rsvpOf(one, person))) return false

  return !person.inbox.some((mail) => mail.invitedTo.includes(event.id))
}

export const leaveUninvited = step(
  'Someone who isn’t invited to EVENT yet unsubscribes',
  {},
  async ({ world, event }) => {
    const person = world.people.findLast((one) => lacksInvitation(world, one, event))
    return person ? setSubscription(person, 'off') : null
  },
)

/** The next event, if its invitation has gone out. RSVPs may close a day ahead. */
function findAnnouncedEvent({ events, people, time }: World): StoredEvent | null {
  const next = events.find((event) => event.status === 'published' && !hasStarted(event))
  if (!next || next.startsAt.getTime() < time + 2 * day) return null

  const mails = people.flatMap(({ inbox }) => inbox)
  return mails.some(({ kind, eventIds }) => kind === 'event-announced' && eventIds.includes(next.id)) ? next : null
}

export const subscribeLate = userStep(
  'Someone subscribes after the invitation to the next event',
  ['organizer'],
  {},
  async ({ world }) => {
    const event = findAnnouncedEvent(world)
    const person = event && world.people.find((one) => one.unsubscribed && lacksInvitation(world, one, event))
    if (!person || !world.workerRuns) return null

    const done = await setSubscription(person, 'on')
    await settle(world)
    if (invitationTokens(person, event).length === 0)
      throw new Breach('Invitations: a new subscriber is invited at once', `${person.name}, ${labelOf(event)}`)
    return done
  },
)

export const acceptTopics = userStep(
  'PERSON accepts the topics of EVENT',
  ['organizer'],
  {},
  async ({ world, event }) => {
    const shown = await getTopicsToAccept(world.organizer, event.id, readTopicTeaser)
    if (!shown) return null

    const done = await announceEvent(world.organizer, event.id, { action: 'save', topics: shown.hashes })
    if (done.ok) recordAcceptedTopics(world, event, shown.newTitles)
    return done
  },
)

export const sendTopics = userStep(
  'PERSON sends the topics of EVENT to those who haven’t answered',
  ['organizer'],
  {},
  async ({ world, event }) => {
    const preview = await getTopicsMessage(world.organizer, event.id, readTopicTeaser)
    if (!preview.ok) return preview
    if (event.startsAt.getTime() > Date.now() + 3 * day)
      throw new Breach('Invitations: the topics are offered only in the last three days', labelOf(event))

    const { topics, mail } = preview.value
    const done = await sendTopicsMessage(world.organizer, { id: event.id, topics }, readTopicTeaser)
    if (done.ok) recordAcceptedTopics(world, event, mail.text)
    return done
  },
)

export const anyStep = weighted([2, decline], [2, undoDecline], [1, acceptTopics], [1, sendTopics])
