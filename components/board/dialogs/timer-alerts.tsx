'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { playAlerts, unlockAudio } from '#components/board/live/alerts.ts'
import { useBoard, useBoardLive } from '#components/board/live/context.tsx'
import { keepScreenOn } from '#components/board/live/screen-wake-lock.ts'
import { useAlertEnabled } from '#components/board/live/use-alert-enabled.ts'
import { onUserGesture } from '#components/board/live/user-gestures.ts'
import { createAlertScheduler } from './alert-scheduler.ts'

/** Plays the alerts for a topic's or a phase's timer, and keeps the screen on if enabled. Renders nothing. */
export function TimerAlerts(): ReactNode {
  const { clock } = useBoardLive()
  const time = useBoard(({ view }) => view.current?.timebox ?? view.clock)
  const title = useBoard((state) => state.index.topics.get(state.view.current?.topicId ?? '')?.title ?? '')
  const discussing = useBoard(({ view }) => view.phase === 'discussing' && !view.cancelled)
  const screenOn = useAlertEnabled('screen')
  const titleRef = useRef(title)
  const scheduler = useRef<ReturnType<typeof createAlertScheduler> | null>(null)
  useEffect(() => {
    titleRef.current = title
  }, [title])
  useEffect(() => {
    const made = createAlertScheduler(clock, (moment) => playAlerts(moment, titleRef.current))
    scheduler.current = made
    return () => made.stop()
  }, [clock])
  const { id, endsAt, lengthMs } = time ?? { id: '', endsAt: null, lengthMs: 0 }
  useEffect(() => scheduler.current?.watch({ id, endsAt, lengthMs }), [id, endsAt, lengthMs])
  useEffect(() => onUserGesture(unlockAudio), [])
  useEffect(() => (screenOn && discussing ? keepScreenOn() : undefined), [screenOn, discussing])
  return null
}
