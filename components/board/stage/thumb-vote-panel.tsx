'use client'

import { ThumbsDown, ThumbsUp } from 'lucide'
import { type ReactNode, type RefObject, useEffect, useRef } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { boardPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { commandOfAction } from '#components/board/parts/actions.ts'
import { ActionButton, CommandButton, useActionCommand } from '#components/board/parts/command-button.tsx'
import { keepFocusInNote } from '#components/board/parts/focus-fields.ts'
import { formatMinutesSeconds, thumbChoices } from '#components/board/parts/labels-and-formatting.ts'
import { isModerator } from '#components/board/seat/people.ts'
import { openDialogSelector } from '#components/board/shortcuts/handle-shortcut.ts'
import { PeopleDots } from '#components/board/voting/voting-progress.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { ThumbValue } from '#domains/board/model/state'
import type { RoundView, Tally } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { mayRunDiscussion } from './may-run-discussion.ts'
import { asksForRealThumbs, hasOnlyRealThumbs } from './real-thumbs.ts'
import { endTopicLabelOf } from './stage-topics.ts'
import { hasNoTableYet, isThumbMissing } from './thumb-vote-state.ts'
import {
  fewTapsText,
  moreTimeLabelOf,
  thumbVoteRuleText,
  thumbVoteTitleText,
  thumbVoteTurnoutText,
  whoDecidesText,
} from './thumb-vote-texts.ts'
import { useSecondsUntil } from './use-countdown.ts'

const turnOnRealThumbs = { type: 'change-settings', settings: { realThumbs: true } } as const

/** The thumb vote and then its result, in the cup's place. */
export function ThumbVotePanel({ round }: { round: RoundView }): ReactNode {
  const asksToShow = useBoard(({ view }) => asksForRealThumbs(round, view))
  const heading = useFocusWhenVoteOpens()
  return (
    <div className="thumbs">
      <div className="thumbs-head">
        <h2 ref={heading} id="thumbs-title" tabIndex={-1} className="thumbs-title">
          <ThumbVoteTitle round={round} />
        </h2>
        <ThumbVoteSeconds round={round} />
      </div>
      <ThumbsOrTally round={round} />
      {asksToShow ? <ShowYourThumb round={round} /> : <ThumbVoteStatus round={round} />}
    </div>
  )
}

function ThumbsOrTally({ round }: { round: RoundView }): ReactNode {
  const lacksTable = useBoard(hasNoTableYet)
  const isReal = useBoard(({ view }) => hasOnlyRealThumbs(round, view))
  if (isReal) return <ThumbTally tally={null} />
  if (!round.open) return <ThumbTally tally={round.tally} />
  if (lacksTable) return <p className="thumbs-instead">{t('Choose your table to vote.')}</p>

  return <ThumbButtons round={round} titleId="thumbs-title" />
}

/** Without a tally, it only says what each thumb means. */
function ThumbTally({ tally }: { tally: Tally | null }): ReactNode {
  return (
    <ul className="thumbs-tally">
      {thumbChoices().map(({ value, word }) => (
        <li key={value} className={`thumb-${value}`}>
          <strong>
            <ThumbIcon value={value} />
            {tally?.[value]}
          </strong>{' '}
          {word}
        </li>
      ))}
    </ul>
  )
}

function ThumbIcon({ value }: { value: ThumbValue }): ReactNode {
  return <Icon of={value === 'down' ? ThumbsDown : ThumbsUp} size={32} />
}

/**
 * Moves the focus to the vote's heading, so that the thumbs are one Tab away: screen readers keep the keys 1 to 3 for
 * themselves. It leaves alone whoever is typing or has a menu open.
 */
function useFocusWhenVoteOpens(): RefObject<HTMLHeadingElement | null> {
  const { store } = useBoardLive()
  const heading = useRef<HTMLHeadingElement>(null)

  useEffect(() => {
    const page = heading.current?.ownerDocument
    const isBusy = page?.activeElement?.closest('form') || page?.querySelector(`${openDialogSelector}, .dropdown-items`)
    if (!isBusy && isThumbMissing(store.get())) heading.current?.focus({ preventScroll: true })
  }, [store])

  return heading
}

export function ThumbVoteTitle({ round }: { round: RoundView }): ReactNode {
  return useBoard(({ view }) => thumbVoteTitleText(round, view))
}

/** How long the vote stays open or, once it is closed, until its result takes effect. */
export function ThumbVoteSeconds({ round }: { round: RoundView }): ReactNode {
  const until = round.open ? round.endsAt : round.actsAt
  const seconds = useSecondsUntil(until)
  return until === null ? null : <span className="thumb-seconds">{formatMinutesSeconds(seconds * 1000)}</span>
}

export function ThumbButtons({ round, titleId }: { round: RoundView; titleId: string }): ReactNode {
  const { run, store } = useBoardLive()
  const own = useBoard(({ me }) => me?.thumb)
  const { tally } = round

  function vote(value: ThumbValue): void {
    const command = commandOfAction(`thumb-${value}`, store.get())
    if (command) void run(command, boardPlace)
  }

  return (
    <fieldset className="thumbs-row needs-script" aria-labelledby={titleId}>
      {thumbChoices().map(({ value, word, accessibleLabel }) => (
        <button
          key={value}
          type="button"
          className={`thumb thumb-${value}`}
          data-key={`thumb-${value}`}
          aria-pressed={own === value}
          aria-label={tally ? `${accessibleLabel}: ${tally[value]}` : accessibleLabel}
          onMouseDown={keepFocusInNote}
          onClick={() => vote(value)}
        >
          <span aria-hidden="true" data-count={tally?.[value]}>
            <ThumbIcon value={value} />
          </span>
          {word}
        </button>
      ))}
    </fieldset>
  )
}

function ShowYourThumb({ round }: { round: RoundView }): ReactNode {
  const fewTaps = useBoard((state) => fewTapsText(round, state))
  const whoDecides = useBoard((state) => (mayRunDiscussion(state) ? yourCallTextOf(state) : whoDecidesText(state.view)))
  const offersSetting = useBoard((state) => round.thumbs === 0 && isModerator(state) && !state.view.settings.realThumbs)
  return (
    <div className="thumbs-status show-your-thumb">
      <p>
        <strong className="heading">{t('Show your thumb')}</strong> {fewTaps} {whoDecides}
      </p>
      {offersSetting ? <RealThumbsButton /> : null}
    </div>
  )
}

function RealThumbsButton(): ReactNode {
  return (
    <CommandButton size="small" variant="secondary" className="needs-script" command={turnOnRealThumbs}>
      {t('Use real thumbs from now on')}
    </CommandButton>
  )
}

function ThumbVoteStatus({ round }: { round: RoundView }): ReactNode {
  return (
    <div className="thumbs-status">
      <p className="font-semibold">
        <PeopleDots filled={round.thumbs} total={Math.max(round.headCount, round.thumbs)} />
        {thumbVoteTurnoutText(round)}
      </p>
      <ButtonOrHint round={round} />
    </div>
  )
}

function ButtonOrHint({ round }: { round: RoundView }): ReactNode {
  const hint = useBoard((state) => thumbVoteHintOf(state, round))
  const mayStop = useActionCommand('stop-countdown') !== null
  if (round.afterNoThumbs) return <RealThumbsButton />
  if (!mayStop) return <p>{hint}</p>

  return (
    <ActionButton action="stop-countdown" size="small">
      {t('Stop countdown')}
    </ActionButton>
  )
}

function thumbVoteHintOf(state: BoardState, { open, actsAt }: RoundView): string {
  if (open) return thumbVoteRuleText(state.view)
  if (actsAt === null) return mayRunDiscussion(state) ? yourCallTextOf(state) : ''

  return state.view.tables ? t('Unless the table decides otherwise') : t('Unless the moderator decides otherwise')
}

/** Names the two buttons in the bar that decide. */
function yourCallTextOf(state: BoardState): string {
  return t('Your call: press “{moreTime}” or “{moveOn}”.', {
    moreTime: moreTimeLabelOf(state),
    moveOn: endTopicLabelOf(state),
  })
}
