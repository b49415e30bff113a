import { mayLinkActForGuest } from '#domains/events/rules'
import type { RsvpAction } from '#domains/events/schema'
import { personBlockedError } from '#domains/people/person/rules'
import { lockPerson } from '#domains/people/person/store'
import type { Actor } from '#lib/auth/actor'
import { runTransactionOrRollBack, type Tx } from '#lib/db/client'
import { limitConcurrentTransactions } from '#lib/db/limit-concurrent-transactions'
import { limitRsvpLinkActions } from '#lib/http/rate-limits'
import { newId } from '#lib/ids'
import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { cancelRsvpByLink, resolveRsvpLink, stopModeratingByLink, undoCancelByLink } from './commands.ts'
import { confirmRsvp } from './commands-confirm.ts'
import {
  acceptSeatOffer,
  changePlusOnes,
  confirmStillComingByLink,
  saveAnswersAndPlusOnes,
  saveRsvpAnswersByLink,
  switchSeatModeByLink,
} from './commands-guest-changes.ts'
import {
  type GuestNameInput,
  type GuestTopicInput,
  type LinkContext,
  noSession,
  notApproved,
  type RsvpActionResult,
  saveGuestName,
  saveGuestTopic,
} from './commands-name-and-topic.ts'
import { hasPrivilegedRole } from './store.ts'

/** Runs the action that a person chose on the page of their RSVP link. Idempotent. */
export function runRsvpLinkAction(
  actor: Actor,
  token: string,
  input: RsvpAction,
  visit: LinkContext,
): Promise<Result<RsvpActionResult>> {
  if (input.action === 'confirm') return confirmRsvp(actor, token, input, visit)
  return limitConcurrentTransactions(() => runNonConfirmLinkAction(actor, token, input, visit))
}

async function runNonConfirmLinkAction(
  actor: Actor,
  token: string,
  input: Exclude<RsvpAction, { action: 'confirm' }>,
  visit: LinkContext,
): Promise<Result<RsvpActionResult>> {
  if (input.action === 'change') return saveNameAndTopicByLink(actor, token, input, visit)
  if (input.action === 'save')
    return saveNameAndTopicByLink(actor, token, input, visit, (tx) => saveAnswersAndPlusOnes(tx, token, input))
  if (input.action === 'bring' || input.action === 'let-go') return carryOverOrDropTopic(actor, token, input, visit)
  if (input.action === 'stop-moderating') return withoutSession(await stopModeratingByLink(token))
  return withoutSession(await applySeatActionByLink(token, input))
}

const withoutSession = (done: Result<null>): Result<RsvpActionResult> => (done.ok ? ok(noSession) : done)

function applySeatActionByLink(
  token: string,
  input: Extract<RsvpAction, { action: 'keep' | 'cancel' | 'undo' | 'answer' | 'accept' | 'party' | 'switch' }>,
): Promise<Result<null>> {
  if (input.action === 'keep') return runTransactionOrRollBack((tx) => confirmStillComingByLink(tx, token))
  if (input.action === 'switch') return runTransactionOrRollBack((tx) => switchSeatModeByLink(tx, token, input))
  if (input.action === 'answer') return runTransactionOrRollBack((tx) => saveRsvpAnswersByLink(tx, token, input))
  if (input.action === 'accept') return runTransactionOrRollBack((tx) => acceptSeatOffer(tx, token))
  if (input.action === 'party') return runTransactionOrRollBack((tx) => changePlusOnes(tx, token, input.plusOnes))
  return input.action === 'cancel' ? cancelRsvpByLink(token) : undoCancelByLink(token)
}

/** Saves what a guest entered on their RSVP link's page. The callback `also` runs in the same transaction. */
async function saveNameAndTopicByLink(
  actor: Actor,
  token: string,
  answers: GuestNameInput & GuestTopicInput,
  { topics }: LinkContext,
  also: (tx: Tx) => Promise<Result<null>> = async () => ok(null),
): Promise<Result<RsvpActionResult>> {
  return runTransactionOrRollBack<RsvpActionResult>(async (tx) => {
    const link = await resolveRsvpLink(tx, token)
    if (!link.ok) return link
    const { rsvp, eventId } = link.value
    const limited = rsvp && (await limitRsvpLinkActions(rsvp.id))
    if (limited?.ok === false) return limited
    const person = rsvp && (await lockPerson(tx, rsvp.personId))
    if (!person) return fail('conflict', 'not-confirmed', t('Confirm your RSVP first.'))
    if (person.removedAt) return personBlockedError()

    const call = { actor, person, eventId, role: await hasPrivilegedRole(tx, person), signsIn: false }
    const renamed = await saveGuestName(tx, call, answers)
    if (!renamed.ok) return renamed
    const placed = await saveGuestTopic(tx, { ...call, person: renamed.value }, answers, topics)
    if (!placed.ok) return placed

    const done = await also(tx)
    return done.ok ? ok({ ...noSession, ...(answers.topic && { topic: answers.topic }) }) : done
  })
}

/** Answers "Still interested?": carries a topic over from an earlier board, or drops it. */
async function carryOverOrDropTopic(
  actor: Actor,
  token: string,
  input: Extract<RsvpAction, { action: 'bring' | 'let-go' }>,
  { topics }: LinkContext,
): Promise<Result<RsvpActionResult>> {
  return runTransactionOrRollBack<RsvpActionResult>(async (tx) => {
    const link = await resolveRsvpLink(tx, token)
    if (!link.ok) return link
    const { rsvp, eventId } = link.value
    const limited = rsvp && (await limitRsvpLinkActions(rsvp.id))
    if (limited?.ok === false) return limited
    const person = rsvp && (await lockPerson(tx, rsvp.personId))
    if (!person || rsvp.status === 'cancelled') return fail('conflict', 'not-confirmed', t('Confirm your RSVP first.'))
    if (person.removedAt) return personBlockedError()
    const isTheirs = actor.kind === 'member' && actor.id === person.id
    const hasRoleNow = await hasPrivilegedRole(tx, person)
    if (!mayLinkActForGuest({ hasRole: hasRoleNow, hasSignedIn: person.hasSignedIn, isTheirs, signsIn: false }))
      return fail('forbidden', 'sign-in-for-that', t('Sign in first to bring back your topics.'))
    if (input.action === 'bring' && rsvp.awaitsApproval) return notApproved()
    const from = { boardId: input.boardId, topicId: input.topicId }
    const known = isTheirs ? ok(null) : await topics.checkBearsName(tx, from)
    if (!known.ok) return known

    const id = (input.action === 'bring' && input.id) || newId()
    if (!isTheirs && (await topics.countsAsRepeat(tx, { boardId: eventId, topicId: id }))) return ok(noSession)

    const done =
      input.action === 'bring'
        ? await topics.bring(tx, { eventId, person, from, going: rsvp.status === 'going', id, byRsvpLink: !isTheirs })
        : await topics.letGo(tx, { eventId, personId: person.id, from })
    return done.ok ? ok(noSession) : done
  })
}
