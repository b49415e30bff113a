import { cancellationIcsOf, manageRsvpUrl } from '#domains/events/calendar/queries'
import { takesNewRsvps } from '#domains/events/invitations/rules'
import { getsNotesAfterNo } from '#domains/events/invitations/store-cant-make-it'
import {
  calendarInvitationMail,
  type ExtraBlocks,
  type ExtraQuestions,
  eventCard,
  eventMailSubjectOf,
  guestTimeZoneOf,
  isOver,
  loadRsvpForMail,
  type RsvpForMail,
  regularBlock,
  rsvpFooterReason,
  shareEventBlocks,
  upcomingEventsButton,
  withCalendarCancellation,
} from '#domains/events/mail-parts/mail'
import { earlierMessagesBlocks } from '#domains/events/messages/mail'
import { roleMails } from '#domains/events/roles/moderators'
import { eventRoles } from '#domains/events/roles/rules'
import { rolesPhrase } from '#domains/events/roles/view'
import { guestState } from '#domains/events/rules-guest-state'
import { isPublishedAndUpcoming } from '#domains/events/rules-status'
import type { SeatMode } from '#domains/events/schema'
import { seatsOpenedUpText, unansweredOfferText } from '#domains/events/seats-and-waitlist/view'
import * as store from '#domains/events/store'
import type { MailTemplates, RenderedMail } from '#domains/mail/payload-and-template-types'
import { type MailBlock, renderMail } from '#domains/mail/render-html-and-text'
import { getSite, type SiteView } from '#domains/site/queries'
import { db } from '#lib/db/client'
import { formatDeadline } from '#lib/time/date-format'
import { t } from '#lib/translation/t'
import { readCodeForMail } from './code.ts'
import { waitlistedMail } from './mail-waitlisted.ts'
import { confirmDeclineMail, findRsvpOrRequest, rsvpLinkMail } from './resend-link.ts'
import { findRsvpRequestForMail } from './store.ts'

type Kinds =
  | 'rsvp-request'
  | 'rsvp-link'
  | 'seat-returned'
  | 'rsvp-confirmed'
  | 'rsvp-waitlisted'
  | 'rsvp-seated'
  | 'rsvp-cancelled'
  | 'seat-offered'
  | 'moderator-chosen'
  | 'moderator-released'

/** The emails that confirm a seat. They can include questions to the guest. */
type SeatMailKind = 'rsvp-confirmed' | 'rsvp-seated'

export const eventMails: Pick<MailTemplates, Exclude<Kinds, SeatMailKind>> = {
  ...roleMails,
  // Cancels the calendar entry of a person who was deleted. Their RSVP is gone too, so it can't be loaded here.
  'seat-returned': async ({ eventId, sequence }, to) => {
    const event = await store.findEvent(eventId)
    if (!event) return null

    const site = await getSite()
    const mail = renderMail(
      eventMailSubjectOf(t('RSVP canceled'), event),
      site,
      [
        {
          text: t('We deleted your data and canceled your RSVP. This email takes the event out of your calendar.'),
        },
        await eventCard(event, site, false),
        upcomingEventsButton(),
      ],
      rsvpFooterReason(),
    )

    const guest = { event, person: { name: '', email: to } }
    return { ...mail, calendar: { method: 'CANCEL', text: cancellationIcsOf(guest, sequence, site.name) } }
  },
  'rsvp-request': ({ requestId }, to) => confirmRequestMail(requestId, to, { withCode: true }),
  'rsvp-link': async ({ eventId, declined }, to) => {
    const found = await findRsvpOrRequest(eventId, to)
    if (!found) return null
    if (!('rsvpId' in found)) return confirmRequestMail(found.requestId, to, { withCode: false })

    return declined ? confirmDeclineMail(found.rsvpId, to) : rsvpLinkMail(found.rsvpId, to)
  },
  'rsvp-waitlisted': waitlistedMail,
  'seat-offered': async ({ rsvpId, until }, to) => {
    const rsvp = await loadRsvpForMail(rsvpId, to)
    if (rsvp?.offeredUntil?.toISOString() !== until || rsvp.event.status !== 'published') return null
    if (rsvp.offeredUntil <= new Date()) return null

    const { event, plusOnes, wantedMode } = rsvp
    const site = await getSite()
    const zone = guestTimeZoneOf(rsvp)
    const deadline = formatDeadline(rsvp.offeredUntil, event.timeZone, site.hourCycle, zone)
    const offer = seatsOpenedUpText(1 + plusOnes, wantedMode as SeatMode | null)
    const otherwise = unansweredOfferText(event.startsAt, {
      offeredUntil: rsvp.offeredUntil,
      isSwitch: wantedMode !== null,
    })

    return renderMail(
      eventMailSubjectOf(t('A seat opened up'), event),
      site,
      [
        { text: `${offer} ${t('Accept by {deadline}.', { deadline })} ${otherwise}` },
        await eventCard(event, site, false, zone),
        { link: { label: t('Accept or decline'), url: manageRsvpUrl(rsvp) } },
      ],
      rsvpFooterReason(rsvp),
    )
  },
  'rsvp-cancelled': async ({ rsvpId, sequence, byDesk, expired, reason }, to) => {
    const rsvp = await loadRsvpForMail(rsvpId, to)
    if (rsvp?.status !== 'cancelled' || (sequence !== null && rsvp.sequence !== sequence) || isOver(rsvp.event))
      return null

    const { event } = rsvp
    const site = await getSite()

    // Leave out the moderator role. In `freedRoles` it only means that the guest had volunteered and was not accepted
    // yet, so "You’re no longer moderating" would be wrong.
    const roles = eventRoles.filter((role) => role !== 'moderator' && rsvp.freedRoles.includes(role))
    const roleNote =
      roles.length > 0 ? [{ text: t('You’re no longer {tasks} at this event.', { tasks: rolesPhrase(roles) }) }] : []
    const about = await eventCard(event, site, false, guestTimeZoneOf(rsvp))

    const waited = rsvp.cancelledFrom === 'waitlisted' && !rsvp.awaitsApproval
    const isDeclined = guestState(rsvp, rsvp.person) === 'declined'
    const subject = isDeclined ? t('RSVP declined') : t('RSVP canceled')
    const reasonNote = reason ? [{ text: reason }] : []
    const notesNote = (await getsNotesAfterNo(db(), event.id, to))
      ? [{ text: t('If we publish notes, we’ll email them to you.') }]
      : []
    const blocks = byDesk
      ? [{ text: organizerCancellationText(isDeclined) }, ...reasonNote, ...roleNote, about, upcomingEventsButton()]
      : [{ text: ownCancellationText({ expired, waited }) }, ...roleNote, ...notesNote, about, undoButton(rsvp, waited)]

    const mail = renderMail(eventMailSubjectOf(subject, event), site, blocks, rsvpFooterReason(rsvp))
    return withCalendarCancellation(mail, rsvp, sequence, site.name)
  },
}

/** Asks a guest to confirm their RSVP. It omits the name and topic, which a stranger may have typed. */
async function confirmRequestMail(
  requestId: string,
  to: string,
  { withCode }: { withCode: boolean },
): Promise<RenderedMail | null> {
  const request = await findRsvpRequestForMail(requestId)
  if (!request || !isPublishedAndUpcoming(request.event, new Date())) return null

  const { event } = request
  const site = await getSite()
  const url = manageRsvpUrl({ id: request.id, event, person: { email: to }, generation: 0 })
  const code = withCode ? await readCodeForMail(db(), request) : null

  return renderMail(
    eventMailSubjectOf(t('Confirm your RSVP'), event),
    site,
    [
      { text: t('We got an RSVP for this event with your email address. Confirm it to finish.') },
      ...(code
        ? [
            { code, isInPreview: true },
            {
              text: t(
                'Enter this code where you RSVP’d, or use the link below. The code works for 10 minutes after your RSVP.',
              ),
            },
          ]
        : []),
      await eventCard(event, site, false),
      { link: { label: t('Review and confirm'), url } },
      { small: t('This link works for 7 days. Not you? Ignore this email, and nothing happens.') },
    ],
    t('You got this email because someone RSVP’d with your email address.'),
  )
}

function organizerCancellationText(isDeclined: boolean): string {
  return isDeclined
    ? t('An organizer declined your RSVP for this event.')
    : t('An organizer canceled your RSVP for this event.')
}

function ownCancellationText({ expired, waited }: { expired: true | undefined; waited: boolean }): string {
  if (expired)
    return t('You didn’t accept the seat in time, so you’re off the waitlist. Still want to come? You can rejoin it.')
  if (waited) return t('You’re off the waitlist. Changed your mind? You can rejoin it.')

  return t('You canceled your RSVP. Changed your mind? You can undo it.')
}

function undoButton(rsvp: RsvpForMail, waited: boolean): MailBlock {
  return { link: { label: waited ? t('Rejoin the waitlist') : t('Undo'), url: manageRsvpUrl(rsvp) } }
}

const switchedModeText = ({ mode }: { mode: string }) => [
  mode === 'online'
    ? t('You’re joining online now, and you gave up your in-person seat.')
    : t('You’re joining in person now, and you gave up your online seat.'),
]

const stillWaitsText = ({ mode }: { mode: string }) => [
  mode === 'online'
    ? t('You’re joining online, and you’re still on the in-person waitlist.')
    : t('You’re joining in person, and you’re still on the online waitlist.'),
]

/** What a guest with a new seat is told besides the event itself: earlier messages, a link for a colleague, and `ask`. */
async function readNewSeatBlocks(rsvp: RsvpForMail, site: SiteView, ask?: ExtraQuestions): Promise<ExtraBlocks> {
  const questions =
    (await ask?.({ personId: rsvp.personId, eventId: rsvp.eventId }, `${manageRsvpUrl(rsvp)}#still-interested`)) ?? []
  const share = takesNewRsvps(rsvp.event, new Date()) ? shareEventBlocks(rsvp.event, site) : []

  return { afterNews: await earlierMessagesBlocks(rsvp), atEnd: [...questions, ...share] }
}

/** The templates of the emails that confirm a seat. `ask` builds extra questions for the end of the email. */
export function seatConfirmationTemplates(ask?: ExtraQuestions): Pick<MailTemplates, SeatMailKind> {
  const extras = (rsvp: RsvpForMail, site: SiteView) => readNewSeatBlocks(rsvp, site, ask)

  return {
    'rsvp-confirmed': ({ rsvpId, sequence, regular, added }, to) => {
      const saved = added ? t('An organizer saved you a seat. See you there.') : t('Your seat is saved. See you there.')

      return calendarInvitationMail(
        rsvpId,
        to,
        sequence,
        t('Your seat is saved'),
        () => [regular ? regularBlock() : saved],
        extras,
      )
    },
    'rsvp-seated': ({ rsvpId, sequence, switched, approved, stillWaits, given }, to) => {
      if (given) {
        const news = (event: { mode: string }) => [
          t('An organizer gave you a seat.'),
          ...(switched ? switchedModeText(event) : []),
        ]
        return calendarInvitationMail(rsvpId, to, sequence, t('You got a seat'), news, extras)
      }
      if (approved) {
        const news = () => [t('An organizer approved your RSVP. See you there.')]
        return calendarInvitationMail(rsvpId, to, sequence, t('Your seat is saved'), news, extras)
      }
      if (stillWaits)
        return calendarInvitationMail(rsvpId, to, sequence, t('Your seat is saved'), stillWaitsText, extras)
      if (switched) return calendarInvitationMail(rsvpId, to, sequence, t('You switched'), switchedModeText, extras)

      const news = () => [t('A seat opened up, and it’s yours.')]
      return calendarInvitationMail(rsvpId, to, sequence, t('You got a seat'), news, extras)
    },
  }
}
