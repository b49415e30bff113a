import { mayLinkActForGuest } from '#domains/events/rules'
import { type GuestTopics, saveTopicUntilRsvpApproved } from '#domains/events/seats-and-waitlist/pending-topics'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import { savePersonNameAndTimeZone } from '#domains/people/person/store'
import type { Actor } from '#lib/auth/actor'
import type { Tx } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { type NameChoiceInput, nameChangesOf, saveNameChoice } from './name-choice.ts'

// Code shared by the actions on an RSVP link's page, where whoever has the link acts on behalf of its guest.

/** `session` is set if confirming signed the visitor in. `outcome` is set if the address already had an RSVP. */
export type RsvpActionResult = {
  /** What the caller still has to ask of the board. */
  voteMove?: VoteMove
  session: { id: string; email: string } | null
  outcome?: 'plus-one' | 'unchanged'
  /** Set if the request was confirmed before, so that nothing was saved. */
  isRepeat?: true
}

export type LinkContext = { userAgent: string; topics: GuestTopics }

export const noSession: RsvpActionResult = { session: null }

export const notApproved = () => fail('forbidden', 'not-approved', t('You need an approved RSVP to add topics.'))

export type GuestProfileInput = NameChoiceInput & {
  id?: string | undefined
  name?: string | undefined
  topic?: string | undefined
}

/** Saves a guest's name and consent to be named, and proposes their topic, if the link's holder may act for them. */
export async function saveGuestNameAndTopic(
  tx: Tx,
  actor: Actor,
  person: Person,
  { id, name = person.name, topic, ...choice }: GuestProfileInput,
  call: { eventId: string; commandId: string; role: boolean; signsIn: boolean; topics: GuestTopics },
): Promise<Result<null>> {
  const at = { eventId: call.eventId, personId: person.id }
  const { named, alwaysNamed } = nameChangesOf(choice)

  // Hiding the guest's name needs no sign-in: anyone who has the RSVP link may do it.
  if (name === person.name && !topic && !named && !alwaysNamed) {
    await saveNameChoice(tx, at, choice)
    return ok(null)
  }

  const isTheirs = actor.kind === 'member' && actor.id === person.id
  const { hasSignedIn, nameHidden } = person
  if (!mayLinkActForGuest({ hasRole: call.role, hasSignedIn, isTheirs, signsIn: call.signsIn }))
    return fail('forbidden', 'sign-in-for-that', t('Sign in first to change or show your name, or to propose a topic.'))
  await savePersonNameAndTimeZone(tx, person.id, { name })
  await saveNameChoice(tx, at, choice)
  if (!topic) return ok(null)

  const { eventId: boardId, commandId } = call
  // Lock the event, so that no organizer approves the RSVP between this read and saving the topic. Approval posts the
  // waiting topics, so a topic saved just after it would never be posted.
  const rsvp = (await lockSeats(tx, boardId)) && (await findRsvp(tx, boardId, person.id))
  if (rsvp?.awaitsApproval)
    return rsvp.status === 'cancelled' ? notApproved() : saveTopicUntilRsvpApproved(tx, rsvp, topic)
  if (id && !isTheirs && (await call.topics.countsAsRepeat(tx, { boardId, topicId: id }))) return ok(null)

  const going = rsvp?.status === 'going'
  const proposed = await call.topics.propose(tx, {
    boardId,
    personId: person.id,
    name,
    nameHidden,
    going,
    byRsvpLink: !isTheirs,
    title: topic,
    commandId,
  })
  return proposed.ok ? ok(null) : proposed
}

/** Asks for the votes of a board's guest to move to the person who confirmed that guest's RSVP. */
export type VoteMove = { eventId: string; guestId: string; personId: string }
