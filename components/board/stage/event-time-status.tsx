'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { meetingHasEnded } from '#domains/board/model/state'
import { meetingHasOpened } from '#domains/board/rules/meeting-time'
import { hourMs, minuteMs } from '#lib/time/lengths'
import { formatLocalTime } from '#lib/time/local-format'
import { localTimeBy } from '#lib/time/local-time'
import { t } from '#lib/translation/t'
import { type MeetingEnd, useEventEnd } from './use-event-end.ts'
import { useCurrentMinute } from './use-server-time.ts'

const showStartWithinMs = 12 * hourMs

type Props = { event: MeetingEnd & { startsAt: string }; otherwise?: ReactNode }

/** Shows "Starts 6:00 PM" from 12 hours ahead, then when the event ends, by the server's clock and the event's time zone. */
export function EventTimeStatus({ event, otherwise = null }: Props): ReactNode {
  const now = useCurrentMinute()
  const hourCycle = useHourCycle()
  const stage = useBoard((state) => state.view.stage)
  const meeting = useBoard((state) => state.meeting) ?? event
  const until = useEventEnd(event)
  if (until === null || stage === 'closed') return otherwise

  const starts = Date.parse(event.startsAt)
  const time = (instant: number) => formatLocalTime(localTimeBy(event.offsets, new Date(instant)), hourCycle)
  const isOn = stage === 'before' ? starts <= now && now < until : meetingHasOpened(event, now)
  if (!isOn)
    return starts > now && starts - now < showStartWithinMs ? t('Starts {time}', { time: time(starts) }) : otherwise

  const left = Math.ceil((until - now) / minuteMs)
  if (left <= 0 && meetingHasEnded(meeting, now)) return t('Event ended {time}', { time: time(until) })
  if (left <= 0) return t('Running over since {time}', { time: time(until) })

  if (now < starts) return t('Event ends {time}', { time: time(until) })

  return (
    <>
      {t('Event ends in {minutes} min', { minutes: left })}
      <span className="hour-end">{` · ${time(until)}`}</span>
    </>
  )
}
