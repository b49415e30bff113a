import type { HourCycle } from '#lib/date-format'
import { peopleCountText } from '#lib/events/seats/view'
import { perLanguage } from '#lib/language'
import { isolateBidi } from '#lib/mail/render-html-and-text'
import { t } from '#lib/translation/t'
import { formatCount, joinWithAnd } from '#lib/wording'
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

const groupLabels = perLanguage(
  (): Record<Exclude<Notice['group'], 'invited'>, string> => ({
    going: 'going',
    waiting: 'on the waitlist',
    unapproved: 'waiting for approval',
    role: 'with a role',
  }),
)

/** Summarizes who gets an email. Each person counts once, in the first group that they belong to. */
function recipientsSummaryOf(notices: readonly Notice[]): string | null {
  const seen = new Set<string>()
  const groups = Object.entries(groupLabels()).flatMap(([group, words]) => {
    const earlier = seen.size
    for (const notice of notices) if (notice.group === group) seen.add(notice.mail.to)
    const count = seen.size - earlier
    return count === 0 ? [] : [`${earlier === 0 ? peopleCountText(count) : count} ${words}`]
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
  const describeCount = (what: keyof Consequences['seats'], one: string, several: string) => {
    const count = plans
      .map(({ seats }) => seats[what])
      .reduce<number>((sum, some) => sum + (Array.isArray(some) ? some.length : some), 0)
    return count === 0 ? [] : [formatCount(count, one, several)]
  }
  return [
    ...describeCount(
      'unseated',
      t('RSVP no longer fits and moves to the waitlist.'),
      t('RSVPs no longer fit and move to the waitlist.'),
    ),
    ...describeCount(
      'excess',
      'more person is going than there are seats. They keep their seat.',
      'more people are going than there are seats. They keep their seats.',
    ),
    ...describeCount('approved', t('RSVP is approved.'), t('RSVPs are approved.')),
    ...describeCount(
      'promoted',
      'waiting RSVP gets a seat, or an offer on the last day.',
      'waiting RSVPs get a seat, or an offer on the last day.',
    ),
    ...describeCount('withdrawn', 'offer of a seat is withdrawn.', 'offers of a seat are withdrawn.'),
    ...describeCount(
      'shortened',
      'offer of a seat now ends 2 hours before the start.',
      'offers of a seat now end 2 hours before the start.',
    ),
  ]
}

export function describeChangesToConfirm(plans: readonly Consequences[], hourCycle: HourCycle): Confirmation {
  const first = plans.find(({ changes }) => changes.length > 0)
  const words =
    first &&
    summarizeChanges(valuesBeforeEdit(eventAsGuestsLastSawIt(first.before), first.after), first.after, true, hourCycle)
  const effects = plans.flatMap(({ deletion, clearsAttendance, reminders, stoppedMessages, thanksAt, webhook }) => [
    ...(deletion?.ownText.length ? [`This also deletes what you added to it: ${joinWithAnd(deletion.ownText)}.`] : []),
    ...(clearsAttendance ? [t('Check-ins, ratings and the count of who came start again for the new date.')] : []),
    ...(reminders.length > 0 ? [t('Guests are reminded again before the new date.')] : []),
    ...stoppedMessages.map(({ subject }) => `Your scheduled message “${isolateBidi(subject)}” becomes a draft.`),
    ...(thanksAt ? [t('The thank-you with the notes goes out after the new end.')] : []),
    ...(webhook ? [t('Your webhooks get a message.')] : []),
  ])
  const place = plans.find((plan) => plan.place)?.place
  return {
    changes: words?.details ?? [],
    effects: [...describeSeatChanges(plans), ...new Set(effects)],
    readers: recipientsSummaryOf(plans.flatMap(({ notices }) => notices)),
    invited: summarizeInvitees(plans),
    place: place ? { from: place.from, to: place.to } : null,
  }
}
