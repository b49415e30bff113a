'use client'

import type { ReactNode } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { useTimeHasCome } from '#components/board/stage/use-server-time.ts'
import { useHourCycle } from '#components/ui/hour-cycle.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { meetingOpensAt } from '#domains/events/rules-meeting-time'
import { paths } from '#lib/paths'
import { formatLocalMonthAndDay, formatLocalTime } from '#lib/time/local-format'
import { localTimeBy } from '#lib/time/local-time'
import { t } from '#lib/translation/t'

/** Tells a moderator who runs the board before Join opens when the event starts, and where to change that. */
export function EarlyStartNotice(): ReactNode {
  const { boardId } = useBoardLive()
  const { offsets } = useBoardEvent()
  const meeting = useBoard((state) => state.meeting)
  const isRunning = useBoard(({ view }) => view.stage === 'running')
  const editsEvents = useBoard(({ viewer }) => viewer.organizer === true)
  const hourCycle = useHourCycle()
  const hasOpened = useTimeHasCome(meeting ? +meetingOpensAt(meeting) : 0)
  if (!meeting?.hasTime || !isRunning || hasOpened) return null

  const start = localTimeBy(offsets, new Date(meeting.startsAt))
  return (
    <p className="text-fine text-muted">
      {t('This event starts {day} at {time}, so we don’t count attendance yet.', {
        day: formatLocalMonthAndDay(start),
        time: formatLocalTime(start, hourCycle),
      })}{' '}
      {editsEvents ? (
        <TextLink href={paths.organizeEdit(boardId)}>{t('Change the time')}</TextLink>
      ) : (
        t('An organizer can change the time in Organize.')
      )}
    </p>
  )
}
