'use client'

import { Check, ChevronUp, Minus, Pause, Play, Plus, SkipForward, Speech, ThumbsUp, Timer } from 'lucide'
import { type ReactNode, useEffect } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { ActionButton, useActionCommand } from '#components/board/parts/command-button.tsx'
import { Dropdown } from '#components/board/parts/dropdown.tsx'
import { ActionItem } from '#components/board/parts/menu-items.tsx'
import { raisedHandsOf } from '#components/board/seat/people.ts'
import { currentThumbVoteOf } from '#components/board/stage/thumb-vote-state.ts'
import { moreTimeLabelOf } from '#components/board/stage/thumb-vote-texts.ts'
import { buttonClass } from '#components/ui/button-class.ts'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { type PressGuard, usePressGuard } from '#components/ui/use-just-changed.ts'
import { t, tIn } from '#lib/translation/t'

/** Pause, +1 min and the Timer menu, as one group. At time's up, More time replaces the first two. */
export function TimerButtons(): ReactNode {
  const isOver = useBoard((state) => currentThumbVoteOf(state) !== null)
  // Kept here, since the items exist only while their menu is open.
  const guard = usePressGuard(useBoard(({ view }) => view.current?.topicId ?? ''))
  const label = (
    <>
      <Icon of={Timer} size={18} />
      <span className="button-word">{t('Timer')}</span>
      <Icon of={ChevronUp} />
    </>
  )
  return (
    <div className="timer-buttons">
      <PauseOrMoreTimeButton isOver={isOver} />
      {isOver ? null : <MinuteButton />}
      <Dropdown side="above" label={label} buttonClassName={cx(buttonClass({ variant: 'secondary' }), 'timer-menu')}>
        <TimerItems guard={guard} />
      </Dropdown>
    </div>
  )
}

function MinuteButton(): ReactNode {
  const label = `${t('+1 min')}: ${t('add one minute')}`
  return (
    <ActionButton action="minute-more" repeatable className="minute-button" aria-label={label}>
      {t('+1 min')}
    </ActionButton>
  )
}

/** Like Next topic, the items that end a topic ignore a press that was meant for the topic before. */
function TimerItems({ guard }: { guard: PressGuard }): ReactNode {
  return (
    <>
      <ActionItem action="minute-more" icon={Plus}>
        {t('Add a minute')}
      </ActionItem>
      <ActionItem action="minute-less" icon={Minus}>
        {t('Take off a minute')}
      </ActionItem>
      <ActionItem action="start-thumb-vote" icon={ThumbsUp}>
        {t('Start thumb vote')}
      </ActionItem>
      <ActionItem action="skip" icon={SkipForward} {...guard}>
        {t('Skip topic')}
      </ActionItem>
      <ActionItem action="finish" icon={Check} {...guard}>
        {t('Finish topic')}
      </ActionItem>
    </>
  )
}

function PauseOrMoreTimeButton({ isOver }: { isOver: boolean }): ReactNode {
  const isPaused = useBoard(({ view }) => view.current?.timebox.endsAt === null)
  const moreTime = useBoard(moreTimeLabelOf)
  const action = isOver ? 'more-time' : 'start-or-pause'
  const guard = usePressGuard(action)
  if (isOver)
    return (
      <ActionButton action={action} className="more-time" {...guard}>
        {moreTime}
      </ActionButton>
    )

  return (
    <ActionButton action={action} className="pause-button" {...guard}>
      <Icon of={isPaused ? Play : Pause} size={18} />
      <span className="button-word">{isPaused ? t('Resume') : tIn('verb', 'Pause')}</span>
    </ActionButton>
  )
}

/** Keeps the button's place while there is no one to call on, so that nothing moves when a hand goes up. */
export function NextSpeakerButton(): ReactNode {
  const next = useBoard(({ view, index }) => index.people.get(raisedHandsOf(view)[0]?.id ?? '')?.name)
  const speaker = useBoard(({ view, index }) => index.people.get(view.speakerId ?? '')?.name)
  const isNeeded = useActionCommand('next-speaker') !== null
  usePresenceRefresh()

  const word = speaker && !next ? t('End turn') : t('Next speaker')
  const name = next ?? speaker
  return (
    <div className="speaker-place">
      {isNeeded ? (
        <ActionButton action="next-speaker" className="speaker-button" once aria-label={name && `${word}: ${name}`}>
          <Icon of={Speech} size={18} />
          <span className="button-word">{word}</span>
        </ActionButton>
      ) : null}
    </div>
  )
}

/** Refetches who is connected when raised hands or people change, so that no one calls on a person who has left. */
function usePresenceRefresh(): void {
  const { refreshPresence: reloadPresence } = useBoardLive()
  const present = useBoard((state) => state.present)
  const hands = useBoard(({ view }) => view.counts.hands)
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when someone comes or goes, too
  useEffect(() => {
    if (hands > 0) reloadPresence()
  }, [hands, present, reloadPresence])
}
