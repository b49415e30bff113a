import type { TokenScope } from '#lib/auth/token'
import { editConflict, fail, ok, type Result } from '#lib/result'
import { dayMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { offerStateOf, type StoredState } from './rules-states.ts'
import { isTalkRequestForm } from './view-forms.ts'

/** Unconfirmed offers are deleted after this many days. */
const unconfirmedOfferDays = 7

export const maxOffersPerHour = 3

export function offerTokenScope(offer: { email: string }): TokenScope {
  return { purpose: 'offer', subject: offer.email, generation: 0 }
}

export function offerConfirmationExpiryOf(createdAt: Date): Date {
  return new Date(createdAt.getTime() + unconfirmedOfferDays * dayMs)
}

/** The refusal for an unknown or unconfirmed offer. */
export function noSuchOffer(): ReturnType<typeof fail> {
  return fail('not-found', 'no-such-offer', t('We can’t find that offer.'))
}

export function noSuchOfferEvent(): ReturnType<typeof fail> {
  const message = t('We can’t find that event. Choose another one.')
  return fail('not-found', 'no-such-event', message, { fields: { eventId: [message] } })
}

/**
 * Refuses an organizer's new email about an offer if they have read only `seen` of the `sent` emails. If an unread one
 * has the same text as the new one, the form was submitted twice, and the result is `again`.
 */
export function checkMaySendOfferEmail(
  sent: readonly string[],
  { text, seen }: { text: string; seen: number },
): Result<'next' | 'again'> {
  const unseen = sent.slice(seen)
  if (unseen.length === 0) return ok('next')
  if (unseen.includes(text)) return ok('again')
  return fail(
    'conflict',
    'answered-meanwhile',
    t('Someone else has just emailed them. Read their email above. If yours still fits, send it again.'),
  )
}

type Talk = StoredState & { kind: string; answers: unknown; confirmedAt: Date | null }

const isOpen = (talk: Talk) => talk.confirmedAt !== null && ['new', 'talking'].includes(offerStateOf(talk))

export function isTalkRequest({ kind, answers }: { kind: string; answers: unknown }): boolean {
  return isTalkRequestForm(kind, answers as { side?: unknown })
}

/** Checks that two offers are a talk request and a talk offer, and that both are still open. */
export function checkTalkMatch(learn: Talk | null, explain: Talk | null): Result<null> {
  const fits = learn && explain && isTalkRequest(learn) && explain.kind === 'speaker' && !isTalkRequest(explain)
  if (!fits) return fail('not-found', 'no-such-match', t('We can’t find both offers. Reload the page.'))
  if (isOpen(learn) && isOpen(explain)) return ok(null)
  return fail('conflict', 'match-closed', t('One of them is planned or closed now. Move it back to Talking first.'))
}

/** The email texts for both sides of a match. Neither side learns the other's name or email address. */
export function buildTalkMatchEmailTexts(
  learnTopic: string,
  explainTopic: string,
  readsReplies: boolean,
): { learn: string; explain: string } {
  const topics = { learnTopic, explainTopic }
  const learn = [
    t(
      'You’d like to learn about “{learnTopic}”. Someone offered to explain “{explainTopic}”. Is that what you had in mind?',
      topics,
    ),
    readsReplies
      ? t('Reply to this email and tell us what you’d like to hear.')
      : t('Find an organizer at an event and tell us what you’d like to hear.'),
  ]
  const explain = [
    t(
      'You offered to explain “{explainTopic}”. Someone would like to learn about “{learnTopic}”. Would you explain it at one of our events?',
      topics,
    ),
    readsReplies
      ? t('Reply to this email, and we’ll plan it with you.')
      : t('Find an organizer at an event, and we’ll plan it with you.'),
  ]
  return { learn: learn.join(' '), explain: explain.join(' ') }
}

export function isTalkOffer(offer: { kind: string; answers: unknown }): boolean {
  return offer.kind === 'speaker' && !isTalkRequest(offer)
}

/** The id of the event at which an offered talk is planned or was given. Null if there is none. */
export function eventIdOfTalk(
  offer: StoredState & { kind: string; answers: unknown; eventId: string | null },
): string | null {
  return isTalkOffer(offer) && ['planned', 'done'].includes(offerStateOf(offer)) ? offer.eventId : null
}

/** The error for a concurrent edit. `happened` is a whole sentence. */
export function offerEditConflictError(happened: string): ReturnType<typeof fail> {
  return editConflict(happened, t('Check their change, then try again.'))
}
