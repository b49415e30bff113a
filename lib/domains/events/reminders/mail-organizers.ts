import { personalIcsOf, toCalendarEntry } from '#domains/events/calendar/queries'
import { getEventMailForecast } from '#domains/events/invitations/queries-forecast'
import { countAnnouncementRecipients, listUnannouncedEvents } from '#domains/events/invitations/store'
import { readMailTopics } from '#domains/events/invitations/topics'
import { readEventById } from '#domains/events/lists/store'
import {
  correctionTexts,
  eventCard,
  eventMailSubjectOf,
  practiceLine,
  type TopicTeaser,
  upcomingEventsButton,
} from '#domains/events/mail-parts/mail'
import { isFirstEventOfOrganizer, listEventOrganizerEmails } from '#domains/events/roles/store-organizers'
import { meetingUrlOf } from '#domains/events/rules'
import { isReminderDue } from '#domains/events/rules-reminders'
import { findEvent } from '#domains/events/store'
import { directionsBlocks } from '#domains/events/venue/mail'
import type { MailTemplates, RenderedMail } from '#domains/mail/payload-and-template-types'
import { type MailBlock, organizerFooter, renderMail } from '#domains/mail/render-html-and-text'
import { forecastSentencesOf } from '#domains/mail/rules-daily-limit'
import { listOrganizerEmails } from '#domains/people/manage/store'
import { getSite } from '#domains/site/queries'
import type { SiteView } from '#domains/site/view'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { formatDeadline } from '#lib/time/date-format'
import { t } from '#lib/translation/t'

const footerReason = () => t('You got this email because you organize this event.')

/** The event, if it is still upcoming and this person still organizes it. */
async function findOwnEvent(eventId: string, email: string): Promise<Event | null> {
  return (await listEventOrganizerEmails(db(), eventId)).includes(email) ? findEvent(eventId) : null
}

/** The invite that an email is about. Null if a newer email replaces it. */
async function findInvite(where: { eventId: string; sequence: number }, email: string) {
  const invite = await db().organizerInvite.findFirst({
    where: { ...where, person: { email } },
    include: { person: true },
  })
  return invite && { ...invite, attendee: { name: invite.person.name || email, email } }
}

async function renderOwnEventMail(
  event: Event,
  to: string,
  site: SiteView,
  subject: string,
  text: string,
  readerZone: string | null = null,
): Promise<RenderedMail> {
  const isFirst = await isFirstEventOfOrganizer(db(), event.id, to)
  const blocks = [
    { text },
    await eventCard(event, site, meetingUrlOf(event) ?? false, readerZone),
    ...(await directionsBlocks(event)),
    { link: { label: t('Open in Organize'), url: env().siteUrl + paths.organizeEvent(event.id) } },
    ...(isFirst ? [practiceLine()] : []),
  ]
  return renderMail(eventMailSubjectOf(subject, event), site, blocks, footerReason())
}

/** The reminder that an organizer gets a day before their event. */
export async function organizerReminderMail(eventId: string, to: string): Promise<RenderedMail | null> {
  const event = await findOwnEvent(eventId, to)
  if (!event || !isReminderDue('day', event.startsAt, new Date())) return null
  const going = (await readEventById(eventId))?.going ?? 0
  return renderOwnEventMail(
    event,
    to,
    await getSite(),
    t('Coming up'),
    t('Your event starts within a day, with {count, plural, one {# person} other {# people}} going so far.', {
      count: going,
    }),
  )
}

function inviteTextsOf(sequence: number): { subject: string; opening: string } {
  return sequence === 0
    ? {
        subject: t('You’re organizing'),
        opening: t('Here’s the calendar invite to your event. You don’t need a seat.'),
      }
    : { subject: t('Updated'), opening: t('Here’s the updated calendar invite to your event.') }
}

export const organizerMails = (
  teaser: TopicTeaser,
): Pick<MailTemplates, 'organizer-invited' | 'organizer-uninvited' | 'invitation-due'> => ({
  'organizer-invited': async ({ corrected, ...payload }, to) => {
    const [event, invite] = [await findOwnEvent(payload.eventId, to), await findInvite(payload, to)]
    if (!event || !invite) return null
    const site = await getSite()
    const { sequence, uid, attendee } = invite
    const { subject, opening } = corrected ? correctionTexts() : inviteTextsOf(sequence)
    const mail = await renderOwnEventMail(event, to, site, subject, opening, invite.person.timeZone)
    const description = t('Check-in and the board: {url}', { url: env().siteUrl + paths.organizeEvent(event.id) })
    const entry = { ...toCalendarEntry(event, sequence, site.name, meetingUrlOf(event)), uid, description }
    const text = personalIcsOf({ method: 'REQUEST', attendee, replies: false }, entry, site.name)
    return { ...mail, calendar: { method: 'REQUEST', text } }
  },
  'organizer-uninvited': async (payload, to) => {
    const invite = await findInvite(payload, to)
    if (!invite) return null
    const site = await getSite()
    const { attendee, uid, sequence, title, startsAt, endsAt } = invite
    const [subject, news] = await uninvitedTextsOf(payload.eventId, to)
    const mail = renderMail(
      eventMailSubjectOf(subject, invite),
      site,
      [{ text: news }, upcomingEventsButton()],
      t('You got this email because we sent you a calendar invite as an organizer.'),
    )
    const blank = { description: '', location: null, day: null, url: env().siteUrl }
    const entry = { ...blank, uid, sequence, title, startsAt, endsAt, cancelled: true, stampedAt: new Date() }
    const text = personalIcsOf({ method: 'CANCEL', attendee }, entry, site.name)
    return { ...mail, calendar: { method: 'CANCEL', text } }
  },
  'invitation-due': async ({ eventId }, to) => {
    const [event, [waiting]] = [await findEvent(eventId), await listUnannouncedEvents(db(), { eventId })]
    if (!event || !waiting?.sendsAt || !(await listOrganizerEmails(db())).includes(to)) return null
    const site = await getSite()
    const count = await countAnnouncementRecipients(db(), eventId)
    const { preview } = await readMailTopics(event, teaser)
    const forecast = await getEventMailForecast(event, count, waiting.sendsAt)
    const when = formatDeadline(waiting.sendsAt, event.timeZone, site.hourCycle, null)
    return renderMail(
      eventMailSubjectOf(
        t('We’re about to invite {count, plural, one {# subscriber} other {# subscribers}}', { count }),
        event,
      ),
      site,
      [
        {
          text: t(
            'The invitation goes to {count, plural, one {# subscriber} other {# subscribers}} on {when}. Are the time and the place right?',
            { count, when },
          ),
        },
        ...(forecast ? [{ text: forecastSentencesOf(forecast).join(' ') }] : []),
        await eventCard(event, site, false),
        ...reviewInvitationBlocks(eventId, preview.newTitles),
      ],
      organizerFooter(),
    )
  },
})

/** The way to the invitation's preview, where one press accepts the new topics. */
function reviewInvitationBlocks(eventId: string, newTitles: string[]): MailBlock[] {
  const url = env().siteUrl + paths.organizeAnnounce(eventId)
  if (newTitles.length === 0)
    return [{ link: { label: t('Review or hold'), url } }, { small: t('All good? You don’t need to do anything.') }]

  return [
    { heading: t('New topics that you can add to it'), notes: newTitles },
    { link: { label: t('Review the topics'), url: env().siteUrl + paths.organizeNewTopics(eventId) } },
    { small: t('If you do nothing, the invitation goes out without them. You can also hold it there.') },
  ]
}

async function uninvitedTextsOf(eventId: string, to: string): Promise<[subject: string, text: string]> {
  if (await findOwnEvent(eventId, to))
    return [
      t('Invite replaced'),
      t('You have a seat now, with its own calendar invite. This email removes the one that you got as organizer.'),
    ]
  const isPublished = (await findEvent(eventId))?.status === 'published'
  return [
    t('Off your calendar'),
    isPublished
      ? t('You no longer organize this event, so this email takes it off your calendar.')
      : t('This event is no longer planned, so this email takes it off your calendar.'),
  ]
}
