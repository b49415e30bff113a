import { previewChanges } from '#domains/events/changes/queries'
import type { Change } from '#domains/events/changes/rules'
import { mayEditEvents } from '#domains/events/policy'
import { isSkippedOrCanceled } from '#domains/events/recurrence/rules'
import { upcomingStartAndEndOf } from '#domains/events/recurrence/rules-event-dates'
import { seriesName } from '#domains/events/recurrence/rules-titles'
import { listOccurrences } from '#domains/events/recurrence/store'
import { activityOf } from '#domains/events/series/activity'
import { missingSeriesDatesOf } from '#domains/events/series/commands-create-events'
import { getSite } from '#domains/site/queries'
import type { Actor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Series } from '#lib/db/generated/client'
import { formatEventTime, formatMonthAndDay } from '#lib/time/date-format'
import { defaultBreakReason, planBreak, planResume } from './commands.ts'
import { listSeriesWith } from './store.ts'

/** What Take a break would do. `skipped` and `canceled` are days in words, and `readers` says which guests get an email. */
export type BreakPreview = { skipped: string[]; canceled: string[]; readers: string | null; invited: number }

/** Call it only for organizers. */
export async function previewBreak(actor: Actor, seriesId: string): Promise<BreakPreview> {
  const changes = await planBreak(db(), seriesId, defaultBreakReason(), new Date())
  const { skips = [], cancellations = [] } = Object.groupBy(changes, ({ removal }) =>
    removal ? 'skips' : 'cancellations',
  )
  const { readers, invited } = (await previewChanges(actor, cancellations)).confirmation

  const daysOf = (some: Change[]) => some.map(({ event }) => formatMonthAndDay(event.startsAt, event.timeZone))
  return { skipped: daysOf(skips), canceled: daysOf(cancellations), readers, invited: invited?.count ?? 0 }
}

/** The dates that a series has after Resume, in words, soonest first. The caller must have checked that the actor is an organizer. */
export async function previewResume(series: Series): Promise<string[]> {
  const now = new Date()
  const restored = new Map((await planResume(db(), series, now)).map((change) => [change.event.id, change]))
  const events = (await listOccurrences(db(), series.id)).map((event) => {
    const change = restored.get(event.id)
    return change ? { ...event, ...change.row, skippedFrom: null } : event
  })

  const kept = events.filter((event) => event.startsAt > now && !isSkippedOrCanceled(event))
  const added = missingSeriesDatesOf({ ...series, breakSince: null }, events, now)
    .flatMap((date) => upcomingStartAndEndOf(series, date, now) ?? [])
    .map((day) => ({ ...day, timeZone: series.timeZone, mode: series.mode }))

  const { hourCycle } = await getSite()
  return [...kept, ...added]
    .sort((one, other) => +one.startsAt - +other.startsAt)
    .map((date) => formatEventTime({ ...date, hasTime: true }, hourCycle))
}

export type QuietSeries = { id: string; name: string; ifBreak: BreakPreview }

/** The series about which organizers are asked “Are you still meeting?”. Empty for everyone else. */
export async function getQuietSeries(actor: Actor): Promise<QuietSeries[]> {
  if (!mayEditEvents(actor)) return []

  const quiet = (await listSeriesWith('quietSince')).filter((series) => activityOf(series, new Date()) === 'quiet')
  return Promise.all(
    quiet.map(async ({ id, title }) => ({ id, name: seriesName(title), ifBreak: await previewBreak(actor, id) })),
  )
}

/** Whether a series takes a break. Visitors are told while no event is upcoming. */
export async function getIsOnBreak(): Promise<boolean> {
  return (await listSeriesWith('breakSince')).some((series) => activityOf(series, new Date()) === 'on-break')
}
