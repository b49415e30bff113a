import type { Actor } from '#lib/auth/actor'
import { allOrNothing, type Tx } from '#lib/db/client'
import { limitConcurrency } from '#lib/db/concurrency'
import { mayLinkActForGuest } from '#lib/events/rules'
import type { RsvpAction } from '#lib/events/schema'
import { limitRsvpLink } from '#lib/http/limits'
import { newId } from '#lib/ids'
import { removedPerson } from '#lib/people/rules'
import { lockPerson } from '#lib/people/store'
import { fail, ok, type Result } from '#lib/result'
import { cancelByLink, resolveRsvpLink, undoCancelByLink } from './commands.ts'
import {
  acceptSeatOffer,
  answerQuestions,
  changePlusOnes,
  keepSeatByLink,
  saveChoices,
  switchModeByLink,
} from './commands-choices.ts'
import { confirmRsvp } from './commands-confirm.ts'
import {
  actForGuest,
  type GuestProfileInput,
  type LinkContext,
  noSession,
  notApproved,
  type RsvpActionResult,
} from './commands-link-holder.ts'
import { hasPrivilegedRole } from './store.ts'

/** Runs the action that a person chose on the page of their RSVP link. Idempotent. */
export function runRsvpLinkAction(
  actor: Actor,
  token: string,
  act: RsvpAction,
  visit: LinkContext,
): Promise<Result<RsvpActionResult>> {
  if (act.action === 'confirm') return confirmRsvp(actor, token, act, visit)
  return limitConcurrency(() => actNow(actor, token, act, visit))
}

async function actNow(
  actor: Actor,
  token: string,
  act: Exclude<RsvpAction, { action: 'confirm' }>,
  visit: LinkContext,
): Promise<Result<RsvpActionResult>> {
  if (act.action === 'change') return changeRsvp(actor, token, act, visit)
  if (act.action === 'save')
    return changeRsvp(actor, token, { named: act.named }, visit, (tx) => saveChoices(tx, token, act))
  if (act.action === 'bring' || act.action === 'let-go') return answerForTopic(actor, token, act, visit)
  return withoutSession(await changeSeat(token, act))
}

const withoutSession = (done: Result<null>): Result<RsvpActionResult> => (done.ok ? ok(noSession) : done)

function changeSeat(
  token: string,
  act: Extract<RsvpAction, { action: 'keep' | 'cancel' | 'undo' | 'answer' | 'accept' | 'party' | 'switch' }>,
): Promise<Result<null>> {
  if (act.action === 'keep') return allOrNothing((tx) => keepSeatByLink(tx, token))
  if (act.action === 'switch') return allOrNothing((tx) => switchModeByLink(tx, token, act))
  if (act.action === 'answer') return allOrNothing((tx) => answerQuestions(tx, token, act))
  if (act.action === 'accept') return allOrNothing((tx) => acceptSeatOffer(tx, token))
  if (act.action === 'party') return allOrNothing((tx) => changePlusOnes(tx, token, act.plusOnes))
  return act.action === 'cancel' ? cancelByLink(token) : undoCancelByLink(token)
}

/**
 * Saves the guest's name and whether it is shown, and proposes a topic if one is given. The callback `also` runs in the
 * same transaction.
 */
async function changeRsvp(
  actor: Actor,
  token: string,
  answers: GuestProfileInput,
  { topics }: LinkContext,
  also: (tx: Tx) => Promise<Result<null>> = async () => ok(null),
): Promise<Result<RsvpActionResult>> {
  return allOrNothing<RsvpActionResult>(async (tx) => {
    const link = await resolveRsvpLink(tx, token)
    if (!link.ok) return link
    const { rsvp, eventId } = link.value
    const limited = rsvp && (await limitRsvpLink(rsvp.id))
    if (limited?.ok === false) return limited
    const person = rsvp && (await lockPerson(tx, rsvp.personId))
    if (!person) return fail('conflict', 'not-confirmed', 'Confirm your RSVP first.')
    if (person.removedAt) return removedPerson()
    const role = await hasPrivilegedRole(tx, person)
    const call = { eventId, commandId: answers.id ?? newId(), role, signsIn: false, topics }
    const said = await actForGuest(tx, actor, person, answers, call)
    return said.ok ? withoutSession(await also(tx)) : said
  })
}

/** Answers "Still interested?": carries a topic over from an earlier board, or drops it. */
async function answerForTopic(
  actor: Actor,
  token: string,
  act: Extract<RsvpAction, { action: 'bring' | 'let-go' }>,
  { topics }: LinkContext,
): Promise<Result<RsvpActionResult>> {
  return allOrNothing<RsvpActionResult>(async (tx) => {
    const link = await resolveRsvpLink(tx, token)
    if (!link.ok) return link
    const { rsvp, eventId } = link.value
    const limited = rsvp && (await limitRsvpLink(rsvp.id))
    if (limited?.ok === false) return limited
    const person = rsvp && (await lockPerson(tx, rsvp.personId))
    if (!person || rsvp.status === 'cancelled') return fail('conflict', 'not-confirmed', 'Confirm your RSVP first.')
    if (person.removedAt) return removedPerson()
    const isTheirs = actor.kind === 'member' && actor.id === person.id
    const hasRoleNow = await hasPrivilegedRole(tx, person)
    if (!mayLinkActForGuest({ hasRole: hasRoleNow, hasSignedIn: person.hasSignedIn, isTheirs, signsIn: false }))
      return fail('forbidden', 'sign-in-for-that', 'Sign in first to bring back your topics.')
    if (act.action === 'bring' && rsvp.awaitsApproval) return notApproved()
    const from = { boardId: act.boardId, topicId: act.topicId }
    const done =
      act.action === 'bring'
        ? await topics.bring(tx, { eventId, person, from, going: rsvp.status === 'going', id: act.id ?? newId() })
        : await topics.letGo(tx, { eventId, personId: person.id, from })
    return done.ok ? ok(noSession) : done
  })
}
