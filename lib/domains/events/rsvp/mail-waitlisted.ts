import { manageRsvpUrl } from '#domains/events/calendar/queries'
import { roleHolderUpdateMail } from '#domains/events/changes/mail'
import { summarizeChanges } from '#domains/events/changes/rules-change-mail-texts'
import {
  eventCard,
  eventMailSubjectOf,
  guestTimeZoneOf,
  loadRsvpForMail,
  type RsvpForMail,
  regularBlock,
  rsvpFooterReason,
  topicsLine,
  withCalendarCancellation,
} from '#domains/events/mail-parts/mail'
import { guestState } from '#domains/events/rules-guest-state'
import { isPublishedAndUpcoming } from '#domains/events/rules-status'
import { joinOnlineInsteadBlocks } from '#domains/events/seats-and-waitlist/mail'
import type { MailPayloads, RenderedMail } from '#domains/mail/payload-and-template-types'
import { type MailBlock, renderMail } from '#domains/mail/render-html-and-text'
import { readUnsentMails } from '#domains/mail/store-unsent'
import { getSite } from '#domains/site/queries'
import type { SiteView } from '#domains/site/view'
import { db } from '#lib/db/client'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

type Payload = MailPayloads['rsvp-waitlisted']
type Changes = ReturnType<typeof summarizeChanges>

/** What sets one of the four emails apart. The rest is the same in all. */
type Opening = { subject: string; block: MailBlock }

/** Tells a guest without a seat that the event changed or is back on, or that they wait for approval or a seat. */
export async function waitlistedMail(payload: Payload, to: string): Promise<RenderedMail | null> {
  const { rsvpId, changed, restored, note, sequence, regular, added } = payload
  const rsvp = await loadRsvpForMail(rsvpId, to)
  if (rsvp?.status === 'cancelled' && (changed || restored))
    return roleHolderUpdateMail(rsvp, changed ? 'changed' : 'restored', payload)
  if (rsvp?.status !== 'waitlisted' || !isPublishedAndUpcoming(rsvp.event, new Date())) return null
  if (sequence !== undefined && rsvp.sequence !== sequence) return null

  const { event } = rsvp
  const site = await getSite()
  const opening = openingOf(rsvp, payload, site)

  const mail = renderMail(
    eventMailSubjectOf(opening.subject, event),
    site,
    [
      ...(added ? [{ text: t('An organizer added you to this event.') }] : []),
      opening.block,
      ...(rsvp.plusOnes > 0 ? [{ text: t('You need {count} seats together.', { count: 1 + rsvp.plusOnes }) }] : []),
      ...(regular ? [regularBlock()] : []),
      ...(note ? [{ text: note }] : []),
      await eventCard(event, site, false, guestTimeZoneOf(rsvp)),
      { link: { label: t('View or cancel your RSVP'), url: manageRsvpUrl(rsvp) } },
      ...(await joinOnlineInsteadBlocks(rsvp)),
      topicsLine(rsvp),
    ],
    rsvpFooterReason(rsvp),
  )

  return withCalendarCancellation(mail, rsvp, sequence ?? (await sequenceOfUnsentCancellation(rsvp)), site.name)
}

function openingOf(rsvp: RsvpForMail, payload: Payload, site: SiteView): Opening {
  const changes = payload.before ? summarizeChanges(payload.before, rsvp.event, false, site.hourCycle) : null

  if (payload.changed) return eventChanged(rsvp, payload, changes)
  if (payload.restored) return eventBackOn(rsvp, payload, changes)

  return waitingOpeningOf(rsvp)
}

const awaitsApproval = (rsvp: RsvpForMail): boolean => guestState(rsvp, rsvp.person) === 'to-approve'

function waitingOpeningOf(rsvp: RsvpForMail): Opening {
  return awaitsApproval(rsvp) ? waitingForApproval() : waitingForSeat(rsvp)
}

function eventChanged(rsvp: RsvpForMail, payload: Payload, changes: Changes): Opening {
  // To a guest who lost their seat, that matters more than the change.
  const subject = payload.lost === 'seat' ? waitingOpeningOf(rsvp).subject : t('Changed')
  const headline = changes?.headline ?? t('This event changed.')

  return { subject, block: { news: [`${headline} ${guestStateText(rsvp, payload)}`, ...(changes?.details ?? [])] } }
}

function eventBackOn(rsvp: RsvpForMail, payload: Payload, changes: Changes): Opening {
  const headline = t('This event is back on.')

  return {
    subject: t('Back on'),
    block: { news: [`${headline} ${guestStateText(rsvp, payload)}`, ...(changes?.details ?? [])] },
  }
}

function waitingForApproval(): Opening {
  return {
    subject: t('We got your RSVP'),
    block: { text: t('An organizer approves each RSVP to this event. We’ll email you once yours is approved.') },
  }
}

function waitingForSeat({ event, plusOnes }: RsvpForMail): Opening {
  const reason = waitlistReasonText(event, plusOnes)

  return {
    subject: t('You’re on the waitlist'),
    block: { text: `${reason} ${t('If a seat opens up for you, we’ll save it and email you.')}` },
  }
}

const lostSeatTexts = perLanguage(() => ({
  seat: t('We’re sorry: there aren’t enough seats for everyone now, so you’re on the waitlist.'),
  offer: t('We can’t hold the seat that we offered you. You’re still on the waitlist.'),
}))

/** The sentence that tells a guest where they stand after news about the event. */
function guestStateText(rsvp: RsvpForMail, { lost, sequence }: Payload): string {
  if (awaitsApproval(rsvp)) return t('We’ll email you once an organizer has approved your RSVP.')
  if (lost) return lostSeatTexts()[lost]
  if (rsvp.offeredUntil) return t('A seat opened up for you. Please accept or decline it soon.')

  return sequence === undefined ? t('You’re still on the waitlist.') : t('You’re on the waitlist.')
}

/** The sentence that tells a guest why they are waitlisted. Seats may be free, but too few for their plus-ones. */
function waitlistReasonText(
  { separateSeats, mode }: { separateSeats: boolean; mode: string },
  plusOnes: number,
): string {
  if (!separateSeats)
    return plusOnes > 0
      ? t('There aren’t enough free seats for your party, so you’re on the waitlist.')
      : t('This event is full, so you’re on the waitlist.')

  if (mode === 'online')
    return plusOnes > 0
      ? t('There aren’t enough free online seats for your party, so you’re on the waitlist.')
      : t('All online seats are taken, so you’re on the waitlist.')

  return plusOnes > 0
    ? t('There aren’t enough free in-person seats for your party, so you’re on the waitlist.')
    : t('All in-person seats are taken, so you’re on the waitlist.')
}

/**
 * The SEQUENCE of a guest's unsent calendar cancellation; null if there is none. If a guest gives up their seat and
 * joins the waitlist before the cancellation email is sent, that email is dropped. The waitlist email must then remove
 * the event from their calendar instead.
 */
async function sequenceOfUnsentCancellation({ id: rsvpId, person, sequence }: RsvpForMail): Promise<number | null> {
  const unsent = await readUnsentMails(db(), { kinds: ['rsvp-cancelled'], to: person.email, rsvpId })
  return unsent.some(({ payload }) => 'sequence' in payload && payload.sequence === sequence) ? sequence : null
}
