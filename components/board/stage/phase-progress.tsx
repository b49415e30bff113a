'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { formatMinutesSeconds, timeLeftText } from '#components/board/live/labels-and-formatting.ts'
import { timerAnnouncement } from '#components/board/live/timer-announcement.ts'
import { votingProgressOf } from '#components/board/voting/voting-progress.tsx'
import { TimerCup } from '#components/ui/timer-cup.tsx'
import type { PhaseClock } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { SoundButton } from './sound-button.tsx'
import { useSecondsLeft } from './use-countdown.ts'

/** Shows the phase's timer, if one is set, as a coffee cup. Each person is a dot, filled once they're done voting. */
export function PhaseProgress(): ReactNode {
  const clock = useBoard((state) => state.view.clock)
  const voting = useBoard((state) => state.view.phase === 'voting')
  const done = useBoard((state) => votingProgressOf(state).done)
  const people = useBoard((state) => votingProgressOf(state).people)
  const onPaper = useBoard((state) => state.view.paperVoters)
  if (!clock && !voting) return null
  return (
    <div className="choosing-cup">
      {clock ? (
        <PhaseTimerCup key={clock.id} className="small-cup" clock={clock} people={people} done={voting ? done : 0} />
      ) : (
        <VotingProgressCup className="small-cup done-cup" people={people} done={done} />
      )}
      <p className="choosing-words">
        {clock ? <PhaseTimerLabel clock={clock} voting={voting} /> : null}
        {voting ? (
          <span className="fact text-muted">
            {t('{count} of {total} done voting', { count: done, total: people })}
            {onPaper > 0 ? ` · ${t('{count} on paper', { count: onPaper }).replaceAll(' ', '\u00a0')}` : ''}
          </span>
        ) : null}
      </p>
      {clock ? <SoundButton /> : null}
    </div>
  )
}

const asTimebox = ({ endsAt }: PhaseClock) => ({ id: '', number: 1, lengthMs: 0, endsAt, leftMs: null })

type VotingProgressCupProps = { people: number; done: number; className: string }

/** The coffee cup graphic without a timer. It has one dot per person, which is filled once they're done voting. */
export function VotingProgressCup({ people, done, className }: VotingProgressCupProps): ReactNode {
  return (
    <TimerCup
      className={className}
      fraction={0}
      label={people > 99 ? String(done) : `${done}/${people}`}
      text={t('{count} of {total} done voting.', { count: done, total: people })}
      total={people}
      filled={done}
    />
  )
}

type PhaseTimerCupProps = { clock: PhaseClock; people: number; done: number; className: string }

/** The timer for proposing or voting, drawn as a coffee cup. Callers must pass the timer's id as the React `key`. */
export function PhaseTimerCup({ clock, people, done, className }: PhaseTimerCupProps): ReactNode {
  const seconds = useSecondsLeft(asTimebox(clock))
  usePhaseTimerAnnouncements(clock, seconds)
  return (
    <TimerCup
      className={className}
      fraction={(seconds * 1000) / clock.lengthMs}
      label={formatMinutesSeconds(seconds * 1000)}
      text={seconds > 0 ? timeLeftText(seconds * 1000) : t('Time’s up.')}
      total={people}
      filled={done}
      over={seconds === 0}
    />
  )
}

function PhaseTimerLabel({ clock, voting }: { clock: PhaseClock; voting: boolean }): ReactNode {
  const over = useSecondsLeft(asTimebox(clock)) === 0
  const label = voting ? t('Time to vote') : t('Time to propose topics')
  return <span className="font-semibold">{over ? t('Time’s up.') : label}</span>
}

function usePhaseTimerAnnouncements({ lengthMs }: PhaseClock, seconds: number): void {
  const { store } = useBoardLive()
  const last = useRef(seconds)
  useEffect(() => {
    const word = timerAnnouncement(lengthMs, last.current, seconds)
    if (word) store.announce(word, 'board')
    last.current = seconds
  }, [seconds, lengthMs, store])
}
