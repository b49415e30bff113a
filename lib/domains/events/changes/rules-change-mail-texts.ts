import { joinDetailsOf, meetingUrlOf, withOnlyPlaceOrMeetingLink } from '#domains/events/rules'
import type { EventBefore } from '#domains/mail/payload-and-template-types'
import { isolateBidi } from '#domains/mail/render-html-and-text'
import { joinWithAnd } from '#lib/text/wording'
import { formatEventTime } from '#lib/time/date-format'
import type { HourCycle } from '#lib/time/local-format'
import { t } from '#lib/translation/t'

/** The fields of an event that appear in emails and calendars. */
export type NotifiedFields = {
  title: string
  mode: string
  startsAt: Date
  endsAt: Date
  place: string | null
  joinUrl: string | null
  joinDetails: string
  separateSeats: boolean
  timeZone: string
}

/** Changes to `title`, `link` and `details` go only to guests with a seat, who have the event in their calendar. */
export type EventChange = 'title' | 'time' | 'place' | 'mode' | 'link' | 'details'

export function notifiableChangesOf(before: NotifiedFields, after: NotifiedFields): EventChange[] {
  const changed: Record<EventChange, boolean> = {
    title: before.title !== after.title,
    time: before.startsAt.getTime() !== after.startsAt.getTime() || before.endsAt.getTime() !== after.endsAt.getTime(),
    place: before.place !== after.place,
    mode: before.mode !== after.mode,
    link: meetingUrlOf(before) !== meetingUrlOf(after),
    details: joinDetailsOf(after) !== '' && joinDetailsOf(before) !== joinDetailsOf(after),
  }
  return (Object.keys(changed) as EventChange[]).filter((what) => changed[what])
}

/**
 * The event's old values for a guest's email about an edit; null if the edit doesn't affect that guest.
 * - Only guests with a seat are told about a new title or meeting link.
 * - With separate in-person and online seats, a guest is told only about their own kind.
 * - A guest with a personal join link isn't told about a new meeting link, because theirs redirects to it.
 */
export function oldValuesToTellGuest(
  rsvp: { status: string; mode: string | null; hasJoinLink: boolean },
  before: NotifiedFields,
  after: NotifiedFields,
): EventBefore | null {
  const [was, is] = [withOnlyPlaceOrMeetingLink(before, rsvp.mode), withOnlyPlaceOrMeetingLink(after, rsvp.mode)]
  const hasSeat = rsvp.status === 'going'
  const matters = {
    title: hasSeat,
    time: true,
    place: true,
    mode: true,
    link: hasSeat && !rsvp.hasJoinLink,
    details: hasSeat,
  }
  const changes = notifiableChangesOf(was, is).filter((what) => matters[what])
  const choice = after.separateSeats && before.mode !== 'hybrid'
  return changes.length > 0 || choice ? { ...valuesBeforeEdit(was, is), link: changes.includes('link'), choice } : null
}

export function valuesBeforeEdit(event: NotifiedFields, after: NotifiedFields): EventBefore {
  const { title, mode, startsAt, endsAt, timeZone, place } = event
  const changes = notifiableChangesOf(event, after)
  const online = {
    link: changes.includes('link'),
    hadLink: meetingUrlOf(event) !== null,
    details: changes.includes('details'),
  }
  return { title, mode, startsAt: startsAt.toISOString(), endsAt: endsAt.toISOString(), timeZone, place, ...online }
}

type CurrentEvent = NotifiedFields & { startTime: string | null }

/** One change: its name for the headline, and a sentence with the new and the old value. */
type ChangeText = { name: string; detail: string }

const newAndOld = (current: string, before: string) => `${current}\n${t('It was: {before}', { before })}`

const modeText = (mode: string) =>
  mode === 'in-person' ? t('in person only') : mode === 'online' ? t('online only') : t('in person and online')

function newModeText(mode: string): string {
  if (mode === 'in-person') return t('We now meet in person only.')
  return mode === 'online' ? t('We now meet online only.') : t('We now meet in person and online.')
}

function modeChangeText(before: string, current: CurrentEvent): string {
  if (current.separateSeats && current.mode !== 'hybrid')
    return current.mode === 'online'
      ? t('You can now choose to join in person or online. Your seat is online: to switch, open your RSVP.')
      : t('You can now choose to join in person or online. Your seat is in person: to switch, open your RSVP.')
  return newAndOld(newModeText(current.mode), modeText(before))
}

function linkChangeText(before: EventBefore, current: CurrentEvent): string {
  if (meetingUrlOf(current) === null) return t('There’s no link to join anymore.')
  return before.hadLink === false ? t('There’s a link to join now.') : t('The link to join is a new one.')
}

function placeChangeText(before: EventBefore, current: CurrentEvent): string {
  const place = current.place
    ? t('New place: {place}', { place: isolateBidi(current.place) })
    : t('There’s no place to go to anymore.')
  return before.place ? newAndOld(place, isolateBidi(before.place)) : place
}

/** Describes the changes that affect one recipient. `maySeeJoinLink` is true for a guest with a seat, for example. */
function changeTextsOf(
  before: EventBefore,
  current: CurrentEvent,
  maySeeJoinLink: boolean,
  hourCycle: HourCycle,
): ChangeText[] {
  const { title = current.title, mode = current.mode, timeZone } = before
  const [startsAt, endsAt] = [new Date(before.startsAt), new Date(before.endsAt)]
  const moved = startsAt.getTime() !== current.startsAt.getTime() || endsAt.getTime() !== current.endsAt.getTime()
  const news: ChangeText[] = []
  if (title !== current.title)
    news.push({
      name: t('title'),
      detail: newAndOld(t('New title: {title}', { title: isolateBidi(current.title) }), isolateBidi(title)),
    })
  if (moved) {
    const hasTime = current.startTime !== null
    const otherYear = startsAt.getUTCFullYear() !== current.startsAt.getUTCFullYear()
    // If the zone changed, both times name theirs, also for an event in person.
    const wording = { hasTime, mode: timeZone === current.timeZone ? current.mode : undefined }
    const was = formatEventTime({ startsAt, endsAt, timeZone, ...wording }, hourCycle, otherYear)
    news.push({
      name: t('time'),
      detail: newAndOld(
        t('New time: {time}', { time: formatEventTime({ ...current, ...wording }, hourCycle, otherYear) }),
        was,
      ),
    })
  }
  if (before.place !== current.place) news.push({ name: t('place'), detail: placeChangeText(before, current) })
  if (mode !== current.mode || (before.choice && current.separateSeats))
    news.push({ name: t('way to join'), detail: modeChangeText(mode, current) })
  if (maySeeJoinLink && before.link && (current.mode !== 'in-person' || !current.separateSeats))
    news.push({ name: t('link to join'), detail: linkChangeText(before, current) })
  if (maySeeJoinLink && before.details && joinDetailsOf(current))
    news.push({ name: t('details for joining online'), detail: t('There are new details for joining online.') })
  return news
}

/** A headline, and a sentence for each change. Null if later edits have undone all changes. */
export function summarizeChanges(
  before: EventBefore,
  current: CurrentEvent,
  maySeeJoinLink: boolean,
  hourCycle: HourCycle,
): { headline: string; details: string[] } | null {
  const news = changeTextsOf(before, current, maySeeJoinLink, hourCycle)
  if (news.length === 0) return null
  const names = joinWithAnd(news.map(({ name }) => name))
  return {
    headline: t('The {listOfChanges} changed.', { listOfChanges: names }),
    details: news.map(({ detail }) => detail),
  }
}
