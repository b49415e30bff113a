import { manageRsvpUrl } from '#domains/events/calendar/queries'
import {
  eventCard,
  eventMailSubjectOf,
  guestTimeZoneOf,
  loadRsvpForMail,
  rsvpFooterReason,
  topicsLine,
} from '#domains/events/mail-parts/mail'
import { personalMeetingUrlOf } from '#domains/events/meeting-links/meeting-links'
import { joinLabelOf } from '#domains/events/meeting-links/view'
import { checkEventAcceptsRsvps, noSuchEvent } from '#domains/events/rules'
import { isMeetingTime } from '#domains/events/rules-meeting-time'
import { joinOnlineInsteadBlocks } from '#domains/events/seats-and-waitlist/mail'
import { findEventBySlug } from '#domains/events/store'
import { enqueueMail } from '#domains/mail/outbox'
import type { RenderedMail } from '#domains/mail/payload-and-template-types'
import { renderMail } from '#domains/mail/render-html-and-text'
import { getSite } from '#domains/site/queries'
import { db, readDatabaseTime, transaction } from '#lib/db/client'
import { ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/**
 * Queues an email with a guest's RSVP link. The RSVP is looked up only later, when the email is sent, so the response
 * and its timing don't reveal whether the address has an RSVP.
 */
export async function resendRsvpLink(slug: string, email: string): Promise<Result<null>> {
  const event = await findEventBySlug(slug)
  if (!event) return noSuchEvent()
  return transaction(async (tx) => {
    const open = checkEventAcceptsRsvps(event, await readDatabaseTime(tx))
    if (!open.ok) return open
    await enqueueMail(tx, { kind: 'rsvp-link', to: email, payload: { eventId: event.id }, limit: 'request' })
    return ok(null)
  })
}

export async function rsvpLinkMail(rsvpId: string, to: string): Promise<RenderedMail | null> {
  const rsvp = await loadRsvpForMail(rsvpId, to)
  if (rsvp?.event.status !== 'published') return null
  const site = await getSite()
  const joinUrl = rsvp.status === 'going' && personalMeetingUrlOf(rsvp)
  const manage = { label: t('See or change your RSVP'), url: manageRsvpUrl(rsvp) }
  if (joinUrl && isMeetingTime(rsvp.event, new Date()))
    return renderMail(
      eventMailSubjectOf(t('Your link to join'), rsvp.event),
      site,
      [
        { text: t('Here’s your link. See you there.') },
        { link: { label: joinLabelOf(rsvp.event.mode, rsvp.event.separateSeats), url: joinUrl } },
        await eventCard(rsvp.event, site, false, guestTimeZoneOf(rsvp)),
        topicsLine(rsvp),
        { text: t('Can’t make it?'), links: [manage] },
      ],
      rsvpFooterReason(rsvp),
    )
  return renderMail(
    eventMailSubjectOf(t('Your RSVP'), rsvp.event),
    site,
    [
      { text: t('Here’s the link to your RSVP again.') },
      await eventCard(rsvp.event, site, joinUrl, guestTimeZoneOf(rsvp)),
      { link: manage },
      ...(await joinOnlineInsteadBlocks(rsvp)),
      ...(rsvp.status === 'cancelled' ? [] : [topicsLine(rsvp)]),
      { small: t('Didn’t ask for it? Ignore this email. Your RSVP stays as it is.') },
    ],
    rsvpFooterReason(rsvp),
  )
}

/** The RSVP of an email address to an event, or else its latest unconfirmed request. */
export async function findRsvpOrRequest(
  eventId: string,
  email: string,
): Promise<{ rsvpId: string } | { requestId: string } | null> {
  const select = { id: true }
  const rsvp = await db().rsvp.findFirst({ where: { eventId, person: { email } }, select })
  if (rsvp) return { rsvpId: rsvp.id }
  const where = { eventId, email, confirmedAt: null }
  const request = await db().rsvpRequest.findFirst({ where, select, orderBy: { createdAt: 'desc' } })
  return request && { requestId: request.id }
}

/** The email that asks a guest to confirm a “No” that a calendar sent from another address. */
export async function confirmDeclineMail(rsvpId: string, to: string): Promise<RenderedMail | null> {
  const rsvp = await loadRsvpForMail(rsvpId, to)
  if (rsvp?.event.status !== 'published' || rsvp.status === 'cancelled') return null
  const site = await getSite()
  return renderMail(
    eventMailSubjectOf(t('Confirm your “No”'), rsvp.event),
    site,
    [
      {
        text: t(
          'A calendar answered “No” for you, but from another email address. So we haven’t canceled your RSVP yet.',
        ),
      },
      await eventCard(rsvp.event, site, false, guestTimeZoneOf(rsvp)),
      { link: { label: t('Change or cancel your RSVP'), url: manageRsvpUrl(rsvp) } },
      { small: t('Still going? Ignore this email. Your RSVP stays as it is.') },
    ],
    rsvpFooterReason(rsvp),
  )
}
