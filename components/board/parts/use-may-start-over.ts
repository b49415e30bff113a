'use client'

import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { isAppointedModerator } from '#components/board/seat/people.ts'
import { useTimeHasCome } from '#components/board/stage/use-server-time.ts'
import { hasSomethingToStartOver } from '#domains/board/rules/start-over'
import { meetingOpensAt } from '#domains/events/rules-meeting-time'
import { useBoardEvent } from './event-context.tsx'

/** Whether to offer Start over. If the notes are published, its dialog says what to do first. */
export function useMayStartOver(): boolean {
  const { practice } = useBoardLive()
  const hasOpened = useTimeHasCome(+meetingOpensAt(useBoardEvent()))
  const isAppointed = useBoard(isAppointedModerator)
  const wasRehearsed = useBoard(({ view }) => !view.cancelled && hasSomethingToStartOver(view.phase, view))

  return isAppointed && wasRehearsed && !hasOpened && !practice
}
