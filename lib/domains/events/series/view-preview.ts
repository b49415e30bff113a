import { joinWithAnd } from '#lib/text/wording'
import { formatDay, formatEventTime } from '#lib/time/date-format'
import { type HourCycle, inBothHourCycles } from '#lib/time/local-format'
import type { SeriesPlan } from './view.ts'

/** A plan with its instants in words. The form shows it in the browser, which has no zone rules. */
export type FormattedSeriesPlan = Omit<SeriesPlan, 'dates' | 'exceptions' | 'newStarts'> & {
  dates: (SeriesPlan['dates'][number] & { when: Record<HourCycle, string> })[]
  exceptions: (SeriesPlan['exceptions'][number] & { day: string })[]
  newStarts: (SeriesPlan['newStarts'][number] & { days: string })[]
}

export function formatSeriesPlan(plan: SeriesPlan): FormattedSeriesPlan {
  const { timeZone } = plan

  const dates = plan.dates.map((date) => {
    const times = { startsAt: new Date(date.startsAt), endsAt: new Date(date.endsAt), timeZone, hasTime: true }
    return { ...date, when: inBothHourCycles((hourCycle) => formatEventTime(times, hourCycle, true)) }
  })
  const exceptions = plan.exceptions.map((event) => ({
    ...event,
    day: formatDay(new Date(event.startsAt), event.timeZone),
  }))
  const newStarts = plan.newStarts.map((start) => ({
    ...start,
    days: joinWithAnd(start.startsAt.map((at) => formatDay(new Date(at), timeZone))),
  }))

  return { ...plan, dates, exceptions, newStarts }
}
