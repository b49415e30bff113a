import { isolateBidi } from '#domains/mail/render-html-and-text'
import { joinWithAnd } from '#lib/text/wording'
import type { HourCycle } from '#lib/time/local-format'
import { t, tIn } from '#lib/translation/t'
import { type Consequences, eventAsGuestsLastSawIt, type Notice } from './rules.ts'
import { summarizeChanges, valuesBeforeEdit } from './rules-change-mail-texts.ts'

export type Confirmation = {
  /** The changes, worded as in the email to guests. */
  changes: string[]
  /** The side effects, one sentence each. */
  effects: string[]
  /** Who gets an email, such as "12 people going and 1 with a role"; null if no one does. */
  readers: string | null
  /** Invited people who haven't answered, with the first 100 names or addresses; null if the change affects none. */
  invited: { count: number; names: string[] } | null
  /** The old and the new place, if the organizer has to say whether they are the same. */
  place: { from: string; to: string } | null
}

/** Only the first group of a list says “people”. */
const groupLabels: Record<Exclude<Notice['group'], 'invited'>, (count: number, isFirst: boolean) => string> = {
  going: (count, isFirst) =>
    isFirst
      ? t('{count, plural, one {# person going} other {# people going}}', { count })
      : tIn('people who get an email', '{count} going', { count }),
  waiting: (count, isFirst) =>
    isFirst
      ? t('{count, plural, one {# person on the waitlist} other {# people on the waitlist}}', { count })
      : tIn('people who get an email', '{count} on the waitlist', { count }),
  unapproved: (count, isFirst) =>
    isFirst
      ? t('{count, plural, one {# person waiting for approval} other {# people waiting for approval}}', { count })
      : tIn('people who get an email', '{count} waiting for approval', { count }),
  role: (count, isFirst) =>
    isFirst
      ? t('{count, plural, one {# person with a role} other {# people with a role}}', { count })
      : tIn('people who get an email', '{count} with a role', { count }),
}

/** Summarizes who gets an email. Each person counts once, in the first group that they belong to. */
function recipientsSummaryOf(notices: readonly Notice[]): string | null {
  const seen = new Set<string>()
  const groups = Object.entries(groupLabels).flatMap(([group, labelOf]) => {
    const earlier = seen.size
    for (const notice of notices) if (notice.group === group) seen.add(notice.mail.to)
    const count = seen.size - earlier
    return count === 0 ? [] : [labelOf(count, earlier === 0)]
  })
  return groups.length > 0 ? joinWithAnd(groups) : null
}

const maxNames = 100

/** Counts and names the invited people. Each counts once, even if invited to several of the events. */
function summarizeInvitees(plans: readonly Consequences[]): Confirmation['invited'] {
  const names = new Map(plans.flatMap(({ invited }) => invited).map(({ email, name }) => [email, name ?? email]))
  return names.size > 0 ? { count: names.size, names: [...names.values()].slice(0, maxNames) } : null
}

function describeSeatChanges(plans: readonly Consequences[]): string[] {
  const describeCount = (what: keyof Consequences['seats'], textOf: (count: number) => string) => {
    const count = plans
      .map(({ seats }) => seats[what])
      .reduce<number>((sum, some) => sum + (Array.isArray(some) ? some.length : some), 0)
    return count === 0 ? [] : [textOf(count)]
  }
  return [
    ...describeCount('unseated', (count) =>
      t(
        '{count, plural, one {# RSVP no longer fits and moves to the waitlist.} other {# RSVPs no longer fit and move to the waitlist.}}',
        { count },
      ),
    ),
    ...describeCount('excess', (count) =>
      t(
        '{count, plural, one {# more person is going than there are seats. They keep their seat.} other {# more people are going than there are seats. They keep their seats.}}',
        { count },
      ),
    ),
    ...describeCount('approved', (count) =>
      t('{count, plural, one {# RSVP is approved.} other {# RSVPs are approved.}}', { count }),
    ),
    ...describeCount('promoted', (count) =>
      t(
        '{count, plural, one {# waiting RSVP gets a seat, or an offer on the last day.} other {# waiting RSVPs get a seat, or an offer on the last day.}}',
        { count },
      ),
    ),
    ...describeCount('withdrawn', (count) =>
      t('{count, plural, one {# offer of a seat is withdrawn.} other {# offers of a seat are withdrawn.}}', { count }),
    ),
    ...describeCount('withNewDeadline', (count) =>
      t(
        '{count, plural, one {# offer of a seat now ends 2 hours before the start.} other {# offers of a seat now end 2 hours before the start.}}',
        { count },
      ),
    ),
  ]
}

export function describeChangesToConfirm(plans: readonly Consequences[], hourCycle: HourCycle): Confirmation {
  const first = plans.find(({ changes }) => changes.length > 0)
  const words =
    first &&
    summarizeChanges(valuesBeforeEdit(eventAsGuestsLastSawIt(first.before), first.after), first.after, true, hourCycle)
  const effects = plans.flatMap(
    ({
      deletion,
      clearsAttendance,
      reminders,
      stoppedMessages,
      droppedMessages,
      clearedSubjects,
      thanksAt,
      webhook,
    }) => [
      ...(deletion?.ownText.length
        ? [t('This also deletes what you added to it: {list}.', { list: joinWithAnd(deletion.ownText) })]
        : []),
      ...(clearsAttendance ? [t('Check-ins, ratings and the count of who came start again for the new date.')] : []),
      ...(reminders.length > 0 ? [t('Guests are reminded again before the new date.')] : []),
      ...stoppedMessages.map(({ subject }) =>
        t('Your scheduled message “{subject}” becomes a draft.', { subject: isolateBidi(subject) }),
      ),
      ...droppedMessages.map(({ subject, waiting: count }) =>
        t(
          'We’ll stop your message “{subject}”, which {count, plural, one {# person hasn’t} other {# people haven’t}} received yet.',
          { subject: isolateBidi(subject), count },
        ),
      ),
      ...clearedSubjects.map((subject) =>
        t('We’ll take your message “{subject}” off the guests’ RSVP pages.', { subject: isolateBidi(subject) }),
      ),
      ...(thanksAt ? [t('The thank-you with the notes goes out after the new end.')] : []),
      ...(webhook ? [t('Your webhooks get a message.')] : []),
    ],
  )
  const place = plans.find((plan) => plan.place)?.place
  return {
    changes: words?.details ?? [],
    effects: [...describeSeatChanges(plans), ...new Set(effects)],
    readers: recipientsSummaryOf(plans.flatMap(({ notices }) => notices)),
    invited: summarizeInvitees(plans),
    place: place ? { from: place.from, to: place.to } : null,
  }
}
