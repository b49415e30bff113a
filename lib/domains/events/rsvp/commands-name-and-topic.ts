import { invalidLinkError, mayLinkActForGuest } from '#domains/events/rules'
import { type GuestTopics, saveTopicUntilRsvpApproved } from '#domains/events/seats-and-waitlist/pending-topics'
import { lockSeats } from '#domains/events/seats-and-waitlist/store'
import { findRsvp } from '#domains/events/store'
import { savePersonNameAndTimeZone } from '#domains/people/person/store'
import { type Actor, isSignedInAs } from '#lib/auth/actor'
import { withoutSecretLinks } from '#lib/auth/replace-secret-links'
import type { Tx } from '#lib/db/client'
import type { Person, Rsvp } from '#lib/db/generated/client'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { type NameChoiceInput, nameChangesOf, saveNameChoice } from './name-choice.ts'
import { forgetUnpostedTopic } from './unposted-topics.ts'

// Code shared by the actions on an RSVP link's page, where whoever has the link acts on behalf of its guest.

/** `session` is set if confirming signed the visitor in. `outcome` is set if the address already had an RSVP. */
export type RsvpActionResult = {
  /** What the caller still has to ask of the board. */
  voteMove?: VoteMove
  session: { id: string; email: string } | null
  outcome?: 'plus-one' | 'unchanged'
  /** The topic that is now on the board, or held for approval. */
  topic?: string
  /** The code of the reason why Confirm left the topic unposted. */
  topicRefused?: string
}

export type LinkContext = { userAgent: string; topics: GuestTopics }

export const noSession: RsvpActionResult = { session: null }

export const notApproved = () => fail('forbidden', 'not-approved', t('You need an approved RSVP to add topics.'))

export type GuestNameInput = NameChoiceInput & { name?: string | undefined }

/** `replaces` is the title of an unposted topic, and `id` one that a program has chosen for the new topic. */
export type GuestTopicInput = Partial<Record<'topic' | 'replaces' | 'id', string | undefined>>

/** An action for a locked person. `role` is a privileged one, and `signsIn` whether the action signs the visitor in. */
export type LinkAction = { actor: Actor; person: Person; eventId: string; role: boolean; signsIn: boolean }

function checkMayActForGuest({ actor, person, role, signsIn }: LinkAction): Result<null> {
  const isTheirs = isSignedInAs(actor, person.id)
  if (mayLinkActForGuest({ hasRole: role, hasSignedIn: person.hasSignedIn, isTheirs, signsIn })) return ok(null)

  return fail('forbidden', 'sign-in-for-that', t('Sign in first to change or show your name, or to propose a topic.'))
}

/** Saves a guest's name and consent to be named, if the link's holder may act for them. Returns the renamed person. */
export async function saveGuestName(tx: Tx, call: LinkAction, input: GuestNameInput): Promise<Result<Person>> {
  const { person, eventId } = call
  const { name = person.name } = input
  const { named, alwaysNamed } = nameChangesOf(input)

  // Hiding the guest's name needs no sign-in: anyone who has the RSVP link may do it.
  if (name !== person.name || named || alwaysNamed) {
    const allowed = checkMayActForGuest(call)
    if (!allowed.ok) return allowed
    await savePersonNameAndTimeZone(tx, person.id, { name })
  }

  await saveNameChoice(tx, { eventId, personId: person.id }, input)
  return ok({ ...person, name })
}

/**
 * Posts a guest's topic or holds it for approval, in place of the unposted one that it `replaces`, if the link's holder
 * may act for them. A refusal changes nothing.
 */
export async function saveGuestTopic(
  tx: Tx,
  call: LinkAction,
  { topic, replaces, id }: GuestTopicInput,
  board: GuestTopics,
): Promise<Result<null>> {
  if (!topic && !replaces) return ok(null)
  const allowed = checkMayActForGuest(call)
  if (!allowed.ok) return allowed

  // Lock the event, so that no organizer approves the RSVP between this read and saving the topic. Approval posts the
  // waiting topics, so a topic saved just after it would never be posted.
  const { person, eventId } = call
  const rsvp = (await lockSeats(tx, eventId)) && (await findRsvp(tx, eventId, person.id))
  if (!rsvp) return invalidLinkError()

  const title = await withoutSecretLinks(tx, topic)
  const placed = title ? await postOrHold(tx, call, { rsvp, title, id }, board) : ok(null)
  if (!placed.ok) return placed

  for (const settled of new Set([title, replaces]))
    if (settled) await forgetUnpostedTopic(tx, { ...rsvp, email: person.email }, settled)
  return ok(null)
}

async function postOrHold(
  tx: Tx,
  { actor, person }: LinkAction,
  { rsvp, ...topic }: { rsvp: Rsvp; title: string; id: string | undefined },
  board: GuestTopics,
): Promise<Result<unknown>> {
  if (rsvp.awaitsApproval)
    return rsvp.status === 'cancelled' ? notApproved() : saveTopicUntilRsvpApproved(tx, rsvp, topic.title)

  const author = {
    personId: person.id,
    name: person.name,
    nameHidden: person.nameHidden,
    going: rsvp.status === 'going',
  }
  return board.propose(tx, { ...author, ...topic, boardId: rsvp.eventId, byRsvpLink: !isSignedInAs(actor, person.id) })
}

/** Asks for the votes of a board's guest to move to the person who confirmed that guest's RSVP. */
export type VoteMove = { eventId: string; guestId: string; personId: string }
