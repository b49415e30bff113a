'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { formatMinutesSeconds, timeLeftText } from '#components/board/live/labels-and-formatting.ts'
import { timerAnnouncement } from '#components/board/live/timer-announcement.ts'
import { TimerCup } from '#components/ui/timer-cup.tsx'
import type { Current, Timebox } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { useSecondsLeft } from './use-countdown.ts'

/** The topic's timer, drawn as a coffee cup with one dot per person. Once time is up, the dots show how many voted. */
export function TopicTimer({ current }: { current: Current }): ReactNode {
  const { timebox } = current
  const seconds = useSecondsLeft(timebox)
  // In a split room, everyone seated at the table counts as present, because connections aren't counted per table.
  const seated = useBoard(({ view, table }) => view.tables?.[(table ?? 1) - 1]?.people)
  const people = useBoard((state) => seated ?? Math.max(state.view.counts.people, state.present))
  const present = useBoard((state) => seated ?? state.present)
  const round = useBoard(({ view }) => (view.round?.id === current.roundId ? view.round : null))
  const paused = timebox.endsAt === null
  const over = seconds === 0 && !paused
  useLastMinuteAnnouncement(seconds, timebox, !paused)
  const shown = paused ? (timebox.leftMs ?? 0) : seconds * 1000
  const ring =
    over && round
      ? { total: Math.max(round.headCount, round.thumbs), filled: round.thumbs }
      : { total: people, filled: present }
  const timeUp = round
    ? t('Time’s up. {count} of {total} voted.', { count: ring.filled, total: ring.total })
    : t('Time’s up.')
  const spoken = over ? timeUp : `${timeLeftText(seconds * 1000, paused)} ${presenceText(present, people)}`
  return (
    <TimerCup
      className="board-cup"
      fraction={shown / timebox.lengthMs}
      label={formatMinutesSeconds(seconds * 1000)}
      text={spoken}
      total={ring.total}
      filled={ring.filled}
      over={over}
      {...(paused && { note: t('paused') })}
    />
  )
}

export function presenceText(present: number, people: number): string {
  if (present === 0) return t('No one is here.')
  if (people === 1) return t('1 person is here.')
  if (present === people)
    return people === 2 ? t('Both people are here.') : t('All {total} people are here.', { total: people })
  return t('{count, plural, one {# of {total} people is here.} other {# of {total} people are here.}}', {
    count: present,
    total: people,
  })
}

/** Tells screen readers that a minute is left. "Time's up" is announced with the thumb vote instead. */
function useLastMinuteAnnouncement(seconds: number, { lengthMs }: Timebox, runs: boolean): void {
  const { store } = useBoardLive()
  const last = useRef(seconds)
  useEffect(() => {
    const word = runs && seconds > 0 ? timerAnnouncement(lengthMs, last.current, seconds) : null
    if (word) store.announce(word, 'board')
    last.current = seconds
  }, [seconds, lengthMs, runs, store])
}
