import { enqueueMail } from '#domains/mail/outbox'
import { unblockConfirmedAddresses } from '#domains/mail/unblock-address'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { checkMayJoin } from '#domains/people/person/membership'
import { personBlockedError } from '#domains/people/person/rules'
import { lockPerson } from '#domains/people/person/store'
import { isBlocked } from '#domains/people/person/store-blocks'
import { recordConfirmedRequests } from '#domains/site/unconfirmed-requests'
import type { Actor } from '#lib/auth/actor'
import { checkToken, readToken } from '#lib/auth/token'
import { readDatabaseTime, type Tx, transaction } from '#lib/db/client'
import { fail, ok, type Result } from '#lib/result'
import { hourSeconds } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { maxOffersPerHour, offerTokenScope } from './rules.ts'
import type { OfferInput } from './schema.ts'
import * as store from './store.ts'
import type { OfferKind } from './view-forms.ts'

function offerFormAnswersOf(input: OfferInput): Record<string, string> {
  const { kind: _kind, name: _name, email: _email, ...answers } = input
  const filled = Object.entries(answers).filter((pair): pair is [string, string | true] => Boolean(pair[1]))
  return Object.fromEntries(filled.map(([name, value]) => [name, value === true ? 'yes' : value]))
}

/**
 * Submits an offer to help, speak or host. Organizers see a member's offer immediately; anyone else must first confirm
 * it by email (rule 4 in docs/architecture.md). The response doesn't reveal whether the hourly limit dropped that
 * email.
 */
export async function submitOffer(actor: Actor, input: OfferInput): Promise<Result<{ confirmed: boolean }>> {
  const { kind, name, email } = input
  const offer = { kind, name, email, answers: offerFormAnswersOf(input) }
  const own = actor.kind === 'member' && actor.email === email ? actor : null
  return transaction(async (tx) => {
    if (!own) {
      const offerId = await store.createOffer(tx, { ...offer, confirmedAt: null })
      await enqueueMail(tx, { kind: 'offer-request', to: email, payload: { offerId }, limit: 'request' })
      return ok({ confirmed: false })
    }
    if ((await lockPerson(tx, own.id))?.removedAt !== null) return personBlockedError()
    const now = await readDatabaseTime(tx)
    if ((await store.countOffersInLastHour(tx, email, now)) >= maxOffersPerHour)
      return fail('limited', 'too-many', t('You’ve sent three offers this hour. Try again later.'), {
        retryAfter: hourSeconds,
      })
    await notifyOrganizers(tx, await store.createOffer(tx, { ...offer, confirmedAt: now }))
    return ok({ confirmed: true })
  })
}

/** Confirms an offer, so that organizers see it. Signs no one in and creates no account. Idempotent. */
export async function confirmOffer(text: string): Promise<Result<{ kind: OfferKind }>> {
  const token = readToken(text)
  if (!token) return badOfferLink()
  return transaction(async (tx) => {
    const offer = await store.lockOffer(tx, token.id)
    const now = await readDatabaseTime(tx)
    if (!offer || checkToken(token, offerTokenScope(offer), now) !== 'good') return badOfferLink()
    const kind = offer.kind as OfferKind
    if (offer.confirmedAt) return ok({ kind })
    if (await isBlocked(tx, offer.email)) return personBlockedError()
    const admitted = await checkMayJoin(tx, offer.email)
    if (!admitted.ok) return admitted
    await unblockConfirmedAddresses(tx, [offer])
    await store.markOfferConfirmed(tx, offer.id, now)
    await recordConfirmedRequests(tx, [offer.email])
    await notifyOrganizers(tx, offer.id)
    return ok({ kind })
  })
}

const badOfferLink = () => fail('not-found', 'bad-link', t('This link no longer works. Links work for 7 days.'))

/**
 * Tells organizers by email that an offer has arrived, without quoting it. Each organizer gets at most three such
 * emails an hour. A fourth is delayed until the limit allows it, and also announces the offers that arrive meanwhile.
 */
async function notifyOrganizers(tx: Tx, offerId: string): Promise<void> {
  for (const to of await listOrganizerEmails(tx))
    await enqueueMail(tx, { kind: 'offer-arrived', to, payload: { offerId }, limit: 'offer', late: true })
}
