import { notesRequestWaitDays } from '#domains/notes/emails/api'
import { importRequestDays } from '#domains/people/subscriptions/rules'
import { daySeconds, minuteSeconds } from '#lib/time/lengths'
import { type LazyText, t, tLater } from '#lib/translation/t'

/** The privacy page shows these rules and the hourly cleanup applies them, so the two always agree. */
export type RetentionRule = {
  what: LazyText
  why: LazyText
  /** Retention in seconds, starting at `since`. */
  seconds: number
  table: string
  /** SQL tables whose rows are deleted along with this table's. */
  dependents?: readonly string[]
  /** SQL expression over the table's columns: the start of the retention period; null if it has not started. */
  since: string
  /** An SQL condition, if the rule applies only to some rows. */
  only?: string
}

const year = 365 * daySeconds

/** An import's request is kept while its email waits. Sending that email renews `createdAt`. */
const sinceEmailOf = (table: string) => `CASE WHEN NOT EXISTS (
  SELECT FROM "OutgoingMail" m WHERE m."recipient" = "${table}"."email" AND m."payload"->>'requestId' = "${table}"."id"::text
     AND (m."isHeld" OR m."releasedAt" IS NOT NULL) AND mail_is_waiting(m)) THEN "createdAt" END`

/** All retention periods, the shortest first. */
export const retentionRules: readonly RetentionRule[] = [
  {
    what: tLater(
      'What you typed into a form that we couldn’t accept, that emails you a link, or that proposes a topic',
    ),
    why: tLater(
      'so we can show it to you again. Only your own browser gets it back. If your browser blocks cookies, the page it’s sent to does.',
    ),
    seconds: 10 * minuteSeconds,
    table: 'FormDraft',
    // Not translated: SQL.
    since: `"expiresAt" - interval '10 minutes'`,
  },
  {
    what: tLater(
      'A code for your IP address, and one for your account if you’re signed in. Both are made with a secret key and differ for each kind of form. If you ask for a link by email, also a code for that address.',
    ),
    why: tLater('to limit how many requests one address or person can make, without storing who it is'),
    seconds: daySeconds,
    table: 'RateLimit',
    // The row stores only the end of its rate limit window. No window may exceed a day, so count from a day earlier.
    since: `to_timestamp("expire" / 1000.0) - interval '1 day'`,
  },
  {
    what: tLater(
      'An RSVP you haven’t confirmed: the email address, name, and topic you typed, a code for the browser, and which guest you are on the board',
    ),
    why: tLater('so the link in your email works'),
    seconds: 7 * daySeconds,
    table: 'RsvpRequest',
    since: sinceEmailOf('RsvpRequest'),
    only: '"confirmedAt" IS NULL',
  },
  {
    what: tLater('An offer to volunteer, speak, or lend a room that you haven’t confirmed'),
    why: tLater('so the link in your email works. No one reads the offer before you confirm.'),
    seconds: 7 * daySeconds,
    table: 'Offer',
    since: '"createdAt"',
    only: '"confirmedAt" IS NULL',
  },
  {
    what: tLater('A request for emails about future events: your email address, and which form you used'),
    why: tLater('so the link in your email works'),
    seconds: 7 * daySeconds,
    table: 'SubscriptionRequest',
    since: '"createdAt"',
    only: '"importedFrom" IS NULL',
  },
  {
    what: tLater('A request for an event’s notes that you haven’t confirmed: your email address, and which event'),
    why: tLater('so the link in your email works'),
    seconds: 7 * daySeconds,
    table: 'NotesRequest',
    since: '"createdAt"',
    only: '"confirmedAt" IS NULL',
  },
  {
    what: tLater('The form behind an RSVP you confirmed, counted from the end of the event'),
    why: tLater('so the link in your email works until the event is over'),
    seconds: 7 * daySeconds,
    table: 'RsvpRequest',
    since: '(SELECT e."endsAt" FROM "Event" e WHERE e."id" = "RsvpRequest"."eventId")',
    only: '"confirmedAt" IS NOT NULL',
  },
  {
    what: tLater(
      'An organizer’s invitation to moderate an event, if you haven’t signed in since: your email address, counted from the end of the event',
    ),
    why: tLater('so you become a moderator when you sign in'),
    seconds: 7 * daySeconds,
    table: 'ModeratorInvitation',
    since: '(SELECT e."endsAt" FROM "Event" e WHERE e."id" = "ModeratorInvitation"."eventId")',
  },
  {
    what: tLater('A request for a sign-in email: the email address, and a code for the browser'),
    why: tLater('so the sign-in code works in that browser only'),
    seconds: 7 * daySeconds,
    table: 'SignInRequest',
    since: '"createdAt"',
  },
  {
    what: tLater('A request to change your email address that isn’t confirmed from both: the old one and the new one'),
    why: tLater('so you can confirm from both'),
    seconds: 7 * daySeconds,
    table: 'AddressChange',
    since: '"createdAt"',
    only: '("oldConfirmedAt" IS NULL OR "newConfirmedAt" IS NULL)',
  },
  {
    what: tLater(
      'Each browser you’re signed in with: its name, when you signed in, and when you last used it, to the hour',
    ),
    why: tLater(
      'so you stay signed in, and can see and sign out your devices in Settings. The time counts from your last visit. For organizers, it’s 30 days.',
    ),
    seconds: 90 * daySeconds,
    table: 'Session',
    // Not translated: SQL.
    since: `"expiresAt" - interval '90 days'`,
  },
  {
    what: tLater('What you typed into notes or a library page as an organizer or moderator, and didn’t save'),
    why: tLater('so you can continue later. Only you get it back.'),
    seconds: 30 * daySeconds,
    table: 'TextVersion',
    since: '"savedAt"',
    only: '"formId" IS NOT NULL',
  },
  {
    what: tLater(
      'Delivery records: which kind of email went to which address, whether it was accepted, and an organizer’s note in it, such as why they canceled your RSVP',
    ),
    why: tLater('so an organizer can help when an email doesn’t arrive'),
    seconds: 30 * daySeconds,
    table: 'OutgoingMail',
    since: 'CASE WHEN "isHeld" THEN "droppedAt" ELSE mail_queued_at("OutgoingMail") END',
  },
  {
    what: tLater(
      'Messages to programs that organizers have connected, about RSVPs among other things: your account’s number, but no name or email address',
    ),
    why: tLater('so organizers can see whether they arrived'),
    seconds: 30 * daySeconds,
    table: 'WebhookDelivery',
    since: '"createdAt"',
  },
  {
    // An email change is kept a week longer than email delivery records, because a change can take that long to
    // complete if the person has lost their old mailbox.
    what: tLater('A change of your email address: the old one and the new one'),
    why: tLater('so we can also delete the delivery records for the old one when you delete your account'),
    seconds: 37 * daySeconds,
    table: 'AddressChange',
    since: '"createdAt"',
    only: '"oldConfirmedAt" IS NOT NULL AND "newConfirmedAt" IS NOT NULL',
  },
  {
    what: tLater(
      'An organizer’s request that you subscribe: your email address and name from a list they imported, and where that list is from',
    ),
    why: tLater('so the link in your email works, and you aren’t asked twice'),
    seconds: importRequestDays * daySeconds,
    table: 'SubscriptionRequest',
    since: sinceEmailOf('SubscriptionRequest'),
    only: '"importedFrom" IS NOT NULL',
  },
  {
    what: tLater(
      'A request for an event’s notes that you confirmed, a subscriber’s “Can’t make it”, or an organizer’s choice to email a subscriber the notes, counted from the end of the event at the earliest: your email address, which event, and when we sent the notes',
    ),
    why: tLater('so we can email you the notes, and only once'),
    seconds: notesRequestWaitDays * daySeconds,
    table: 'NotesRequest',
    since: 'greatest("confirmedAt", (SELECT e."endsAt" FROM "Event" e WHERE e."id" = "NotesRequest"."eventId"))',
    only: '"confirmedAt" IS NOT NULL',
  },
  {
    what: tLater('A report under the code of conduct, counted from the day it’s closed'),
    why: tLater('so organizers notice when something happens again. Only they can read it.'),
    seconds: year,
    table: 'Report',
    since: '"closedAt"',
  },
  {
    what: tLater(
      'An offer to volunteer, speak, or lend a room, with our emails and notes about it, counted from its last change',
    ),
    why: tLater(
      'so we know who could speak or has a room when we plan the next events. Only organizers can read it. They may publish a topic you’d like to learn about, without your name, or a talk you’re giving.',
    ),
    seconds: year,
    table: 'Offer',
    dependents: ['OfferMessage', 'OfferMatch'],
    since: '"changedAt"',
    only: '"confirmedAt" IS NOT NULL',
  },
  {
    what: tLater('Your email address, if our emails to it came back, and the reason'),
    why: tLater('so we stop sending emails that can’t arrive'),
    seconds: year,
    table: 'SuppressedAddress',
    since: '"createdAt"',
  },
  {
    what: tLater('What organizers and moderators did on this site: who, what, and when, without names or text'),
    why: tLater('so people with more rights can be held accountable'),
    seconds: year,
    table: 'AuditEntry',
    since: '"at"',
  },
  {
    what: tLater(
      'Your subscription to emails about future events, counted from when it ended or a block paused it: your email address, when and where you subscribed, which events we invited you to, and the IP address you confirmed from. If an organizer imported you, also your name and where their list is from',
    ),
    why: tLater(
      'so we can show that you asked for our emails, as European law expects. We never email you because of it.',
    ),
    seconds: 3 * year,
    table: 'Subscription',
    since: '"endedAt"',
  },
  {
    what: tLater(
      'An invitation to an event, counted from its end: your email address, and whether you said that you can’t make it',
    ),
    why: tLater('so you aren’t invited twice, and hear of changes. Only organizers see your answer.'),
    seconds: 3 * year,
    table: 'Invitation',
    since: '(SELECT e."endsAt" FROM "Event" e WHERE e."id" = "Invitation"."eventId")',
  },
  {
    what: tLater(
      'If your account is deleted or you change your email address: when, and a code (a keyed hash) made from the old address, but not the address itself. If you were blocked, also that',
    ),
    why: tLater(
      'so importing an old list or export doesn’t bring you back, and a block still holds. Unless you’re blocked, you can sign up again yourself.',
    ),
    seconds: 3 * year,
    table: 'RetiredEmail',
    since: '"retiredAt"',
  },
]

/** How many backups are kept of each kind: daily, made on the command line, and made before migrations. */
export const keptBackups = 14

/** A duration as the privacy page shows it: "10 minutes", "24 hours", "2 years". */
export function formatRetention(seconds: number): string {
  if (seconds === daySeconds) return t('24 hours')
  if (seconds % year === 0) return t('{count, plural, one {one year} other {# years}}', { count: seconds / year })
  if (seconds % daySeconds === 0)
    return t('{count, plural, one {one day} other {# days}}', { count: seconds / daySeconds })
  if (seconds % minuteSeconds === 0)
    return t('{count, plural, one {one minute} other {# minutes}}', { count: seconds / minuteSeconds })
  return t('{count, plural, one {one second} other {# seconds}}', { count: seconds })
}
