import { durationText, formatMinutesSeconds } from '#components/board/parts/labels-and-formatting.ts'
import { type Meeting, timeboxSeconds } from '#domains/board/model/state'
import type { BoardView, RoundView } from '#domains/board/view/view'
import { t } from '#lib/translation/t'
import { asksForRealThumbs, hasOnlyRealThumbs } from './real-thumbs.ts'

/** How many more votes a thumb vote needs for a quorum, which is more than half of those present. */
function votesNeededForQuorum({ thumbs, headCount }: Pick<RoundView, 'thumbs' | 'headCount'>): number {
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

export function whoDecidesText({ tables }: Pick<BoardView, 'tables'>): string {
  return tables ? t('The table decides') : t('The moderator decides')
}

/** The turnout after too few taps. Null without any. */
export function fewTapsText(
  round: RoundView,
  { view, meeting }: { view: BoardView; meeting: Meeting | null },
): string | null {
  if (hasOnlyRealThumbs(round, view)) return null

  const count = round.thumbs
  const total = round.headCount
  return meeting?.mode === 'online'
    ? t('{count} of {total} voted on the board.', { count, total })
    : t('{count} of {total} voted by phone.', { count, total })
}

/** The question until taps have decided it. Then their result, or who decides if its countdown was stopped. */
export function thumbVoteTitleText(round: RoundView, view: Pick<BoardView, 'current' | 'settings' | 'tables'>): string {
  const seconds = nextExtensionSeconds(view)
  if (round.open || asksForRealThumbs(round, view)) return moreTimeQuestion(seconds)
  if (round.actsAt === null) return whoDecidesText(view)

  return round.outcome === 'continue' ? t('Another {duration}', { duration: durationText(seconds) }) : t('Moving on')
}

function moreTimeQuestion(seconds: number): string {
  const minutes = seconds / 60
  return Number.isInteger(minutes)
    ? t('{minutes, plural, one {# more minute?} other {# more minutes?}}', { minutes })
    : t('Another {duration}?', { duration: formatMinutesSeconds(seconds * 1000) })
}

export function nextExtensionSeconds({ current, settings }: Pick<BoardView, 'current' | 'settings'>): number {
  return timeboxSeconds(settings.ladder, (current?.timebox.number ?? 0) + 1)
}

/** The label of the button that gives a topic more time. */
export function moreTimeLabelOf({ view }: { view: BoardView }): string {
  if (hasOnlyRealThumbs(view.round, view)) return t('More time')

  const seconds = nextExtensionSeconds(view)
  const duration = seconds % 60 === 0 ? t('{minutes} min', { minutes: seconds / 60 }) : durationText(seconds)
  return t('Add {duration}', { duration })
}
