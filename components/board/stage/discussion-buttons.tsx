'use client'

// The buttons for the person who runs the discussion. This module is loaded on demand by `useDiscussionControls`.

import { X } from 'lucide'
import { type ReactNode, useEffect } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { durationText } from '#components/board/live/labels-and-formatting.ts'
import { endTopicButtonLabel, nextExtensionSeconds } from '#components/board/live/thumb-vote-texts.ts'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { PersonName, PersonStatus } from '#components/board/parts/person-name.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Current, Id } from '#lib/board/model/state'
import type { PersonView } from '#lib/board/view/view'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'
import { LastActionWithUndo } from './last-action-with-undo.tsx'
import { RaiseHandButton, raisedHandsOf } from './raise-hand-button.tsx'
import { RaiseHandOnBehalfControl } from './raise-hand-for-other.tsx'
import { useSecondsLeft, useSecondsUntil } from './use-countdown.ts'

function useTimeIsUp({ timebox }: Current): boolean {
  return useSecondsLeft(timebox) === 0 && timebox.endsAt !== null
}

/** The Next speaker, Pause and Next topic buttons. They never move: at time's up, extra buttons appear above them. */
export function MainDiscussionButtons({ current }: { current: Current }): ReactNode {
  const next = useBoard((state) => endTopicButtonLabel(state.view))
  const over = useTimeIsUp(current)
  const paused = current.timebox.endsAt === null
  const timeboxId = current.timebox.id
  return (
    <>
      {['clock', 'next'].map((place) => (
        <RefusalMessage key={place} place={place} />
      ))}
      {over ? <OverruleVoteButtons current={current} /> : null}
      <div className="bar-row bar-thirds">
        <NextSpeakerButton topicId={current.topicId} />
        <CommandButton
          variant="secondary"
          data-key="go"
          place="clock"
          aria-disabled={over || undefined}
          command={{ type: paused ? 'resume-timebox' : 'pause-timebox', timeboxId }}
        >
          {paused ? t('Resume') : tIn('verb', 'Pause')}
        </CommandButton>
        <CommandButton data-key="next" place="next" command={{ type: 'finish-topic', timeboxId }}>
          {next}
        </CommandButton>
      </div>
    </>
  )
}

/** Buttons that overrule the thumb vote: add time now, or stop the countdown until the vote's result takes effect. */
function OverruleVoteButtons({ current }: { current: Current }): ReactNode {
  const more = useBoard((state) => nextExtensionSeconds(state.view))
  const actsAt = useBoard(({ view }) => (view.round?.id === current.roundId ? view.round?.actsAt : null) ?? null)
  const realThumbs = useBoard(({ view }) => view.settings.realThumbs)
  const isCountingDown = useSecondsUntil(actsAt) > 0
  const timeboxId = current.timebox.id
  return (
    <div className="bar-row bar-thirds decision">
      <h3 className="fact text-muted">{t('Decide for everyone')}</h3>
      <CommandButton
        variant="secondary"
        data-key="continue"
        place="clock"
        command={{ type: 'continue-topic', timeboxId }}
      >
        {realThumbs ? t('More time') : t('Add {duration}', { duration: durationText(more) })}
      </CommandButton>
      {isCountingDown ? (
        <CommandButton variant="secondary" data-key="hold" place="clock" command={{ type: 'hold-outcome', timeboxId }}>
          {t('Stop countdown')}
        </CommandButton>
      ) : null}
    </div>
  )
}

/** The button that calls on the first raised hand. If no hand is raised, it ends the current speaker's turn. */
function NextSpeakerButton({ topicId }: { topicId: Id }): ReactNode {
  const next = useBoard(({ view, index }) => index.people.get(raisedHandsOf(view)[0]?.id ?? ''))
  const speaker = useBoard(({ view, index }) => index.people.get(view.speakerId ?? ''))
  const word = speaker && !next ? t('End turn') : t('Next speaker')
  const who = next ?? speaker
  usePresenceRefresh()
  return (
    <CommandButton
      variant="secondary"
      data-key="floor"
      place="hands"
      once
      command={{ type: 'call-on', topicId, participantId: next?.id ?? null }}
      aria-label={who && `${word}: ${who.name}`}
      aria-disabled={!who || undefined}
    >
      {word}
    </CommandButton>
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

export function SecondaryDiscussionButtons({ current }: { current: Current }): ReactNode {
  const over = useTimeIsUp(current)
  const { topicId } = current
  const timeboxId = current.timebox.id
  const quiet = { size: 'small', variant: 'quiet' } as const
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const timed = { ...quiet, 'aria-disabled': over || undefined }
  return (
    <div className="stage-more needs-script">
      <div className="stage-more-row">
        {minuteButtons().map(({ seconds, sign, accessibleLabel }) => (
          <CommandButton
            key={sign}
            {...timed}
            data-key={seconds > 0 ? 'minute-more' : 'minute-less'}
            repeatable
            place="minute"
            command={{ type: 'extend-timebox', timeboxId, seconds }}
            aria-label={`${sign}: ${accessibleLabel}`}
          >
            {sign}
          </CommandButton>
        ))}
        <CommandButton {...timed} data-key="end" place="next" command={{ type: 'end-timebox', timeboxId }}>
          {t('Start thumb vote')}
        </CommandButton>
        {moderator ? (
          <CommandButton
            {...quiet}
            data-key="park"
            place="next"
            command={{ type: 'park-topic', topicId }}
            aria-label={t('Park this topic. You can bring it back later.')}
          >
            {tIn('verb', 'Park')}
          </CommandButton>
        ) : null}
        <RaiseHandButton topicId={topicId} variant="quiet" />
      </div>
      <RefusalMessage place="minute" />
      <RaiseHandOnBehalfControl topicId={topicId} />
      <LastActionWithUndo />
    </div>
  )
}

const minuteButtons = perLanguage(() => [
  { seconds: -60, sign: t('−1 min'), accessibleLabel: t('take off one minute') },
  { seconds: 60, sign: t('+1 min'), accessibleLabel: t('add one minute') },
])

export function RaisedHandButtons({ topicId, person }: { topicId: Id; person: PersonView }): ReactNode {
  const { id: participantId } = person
  const name = useBoard(({ index }) => index.people.get(participantId)?.name ?? person.name)
  const look = { size: 'small', variant: 'quiet', place: 'hands' } as const
  return (
    <>
      <CommandButton
        {...look}
        command={{ type: 'call-on', topicId, participantId }}
        aria-label={t('Call on {name}', { name })}
      >
        <PersonName person={person} />
      </CommandButton>
      <PersonStatus id={participantId} />
      <CommandButton
        {...look}
        className="hand-lower needs-script"
        command={{ type: 'lower-hand', topicId, participantId }}
        aria-label={t('Lower {name}’s hand', { name })}
      >
        <Icon of={X} />
      </CommandButton>
    </>
  )
}

/** The Start and Undo buttons shown between topics. */
export function StartTopicButtons({ topicId }: { topicId: Id | undefined }): ReactNode {
  return (
    <>
      {topicId ? (
        <>
          <StartTopicButton topicId={topicId} />
          <p className="needs-script text-muted">{t('Or pick another topic from the list.')}</p>
        </>
      ) : null}
      <LastActionWithUndo />
    </>
  )
}

/** Start is placed where the Pause button is during a topic. */
export function StartTopicButton({ topicId }: { topicId: Id }): ReactNode {
  const seconds = useBoard((state) => state.view.settings.ladder[0] ?? 300)
  // Not translated: a key.
  const place = 'start next'
  return (
    <div className="hand-bar needs-script">
      <RefusalMessage place={place} />
      <div className="bar-row bar-thirds">
        <CommandButton className="start" data-key="go" place={place} command={{ type: 'start-topic', topicId }}>
          {t('Start ({duration})', { duration: durationText(seconds) })}
        </CommandButton>
      </div>
    </div>
  )
}
