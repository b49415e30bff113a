import { type Outcome, timeboxSeconds } from '#domains/board/model/state'
import type { BoardView, RoundView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { durationText } from './labels-and-formatting.ts'

/** How many more votes a thumb vote needs for a quorum, which is more than half of those present. */
export function votesNeededForQuorum({ thumbs, headCount }: Pick<RoundView, 'thumbs' | 'headCount'>): number {
  return Math.max(0, Math.floor(headCount / 2) + 1 - thumbs)
}

export function thumbVoteTurnoutText({
  thumbs,
  headCount,
  open,
}: Pick<RoundView, 'thumbs' | 'headCount' | 'open'>): string {
  if (thumbs + headCount === 0) return t('No one’s here to vote')
  const missing = votesNeededForQuorum({ thumbs, headCount })
  const total = Math.max(headCount, thumbs)
  if (missing === 0 || !open) return t('{count} of {total} voted', { count: thumbs, total })

  return t('{count} of {total} voted, {missing} more needed', { count: thumbs, total, missing })
}

export function thumbVotePrompt(view: Pick<BoardView, 'current' | 'settings'>): string {
  return t('Vote on another {duration}.', { duration: durationText(nextExtensionSeconds(view)) })
}

/** Explains how a thumb vote is decided. Once a topic reaches its last configured timebox, one thumb down ends it. */
export function thumbVoteRuleText(view: Pick<BoardView, 'current' | 'settings'>): string {
  return (view.current?.timebox.number ?? 1) >= view.settings.ladder.length
    ? t('From here on, one thumb down moves us on.')
    : t('A tie means we move on.')
}

function whoDecidesText({ tables }: Pick<BoardView, 'tables'>): string {
  return tables ? t('The table decides') : t('The moderator decides')
}

export function thumbVoteOutcomeText(
  outcome: Outcome,
  view: Pick<BoardView, 'current' | 'settings' | 'tables'>,
): string {
  switch (outcome) {
    case 'continue':
      return t('Another {duration}', { duration: durationText(nextExtensionSeconds(view)) })
    case 'move-on':
      return t('Moving on')
    case 'undecided':
      return view.tables ? t('Not enough votes, so the table decides') : t('Not enough votes, so the moderator decides')
  }
}

/** The text for a closed thumb vote: its outcome, or "The moderator decides" if the countdown to it was stopped. */
export function thumbVoteResultText(
  { outcome, actsAt }: Pick<RoundView, 'outcome' | 'actsAt'>,
  view: Pick<BoardView, 'current' | 'settings' | 'tables'>,
): string {
  const stopped = outcome !== 'undecided' && actsAt === null
  return outcome === null || stopped ? whoDecidesText(view) : thumbVoteOutcomeText(outcome, view)
}

export function nextExtensionSeconds({ current, settings }: Pick<BoardView, 'current' | 'settings'>): number {
  return timeboxSeconds(settings.ladder, (current?.timebox.number ?? 0) + 1)
}

/** The label of the button that gives a topic more time. */
export function moreTimeLabelOf({ view }: { view: Pick<BoardView, 'current' | 'settings'> }): string {
  if (view.settings.realThumbs) return t('More time')

  const seconds = nextExtensionSeconds(view)
  const duration = seconds % 60 === 0 ? t('{minutes} min', { minutes: seconds / 60 }) : durationText(seconds)
  return t('Add {duration}', { duration })
}
