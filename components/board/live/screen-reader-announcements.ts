import { OVERRULE_MS } from '#lib/board/rules/thumb-vote'
import type { BoardView, Me } from '#lib/board/view/view'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { formatCount } from '#lib/wording'
import { votesWereReset } from './changes-while-away.ts'
import { bidiIsolate, durationText, thumbChoices } from './labels-and-formatting.ts'
import { inSeconds, thumbVoteDeciderLabel, thumbVoteOutcomeText } from './thumb-vote-texts.ts'

const phaseTexts = perLanguage(() => ({
  collecting: t('We’re collecting topics.'),
  voting: t('Voting is open.'),
  discussing: t('The discussion is starting.'),
  closed: t('The board is closed.'),
}))

/** What a screen reader says about a change to the board. Null for minor changes, such as a single vote. */
export function boardChangeAnnouncement(before: BoardView, after: BoardView): string | null {
  if (before.cancelled !== after.cancelled)
    return after.cancelled ? t('This event is canceled.') : t('This event is back on.')
  const phase = before.phase === after.phase ? null : phaseAnnouncement(before, after)
  const news = [
    phase,
    tableCountAnnouncement(before, after),
    actingModeratorAnnouncement(before, after),
    voteResetAnnouncement(before, after),
    phaseTimerAnnouncement(before, after),
    thumbVoteAnnouncement(before, after),
    currentTopicAnnouncement(before, after),
  ].filter((text) => text !== null)
  return news.length > 0 ? news.join(' ') : null
}

export function ownRoleChangeAnnouncement(before: Me | null, after: Me | null): string | null {
  if (!before || !after || before.id !== after.id) return null
  if (before.removed !== after.removed)
    return after.removed ? t('A moderator removed you from this board.') : t('You’re back on this board.')
  if (before.moderator === after.moderator) return null
  return after.moderator ? t('You’re a moderator now.') : t('You’re no longer a moderator.')
}

function tableCountAnnouncement({ tables: was }: BoardView, { tables: is, phase }: BoardView): string | null {
  if (was?.length === is?.length || phase === 'closed') return null
  return is ? `There are ${is.length} tables now.` : t('We’re back at one table.')
}

function actingModeratorAnnouncement(
  { deputyId: was }: BoardView,
  { deputyId: is, people, phase }: BoardView,
): string | null {
  if (was === is || phase === 'closed') return null
  if (is === null) return t('There’s no acting moderator anymore.')
  const name = people.find(({ id }) => id === is)?.name
  return `${name ? bidiIsolate(name) : 'Someone'} is acting moderator.`
}

/** The announcement that votes were reset. Null if they weren't, or if the viewer could see that there were none. */
function voteResetAnnouncement(before: BoardView, after: BoardView): string | null {
  const any = before.votesHidden || before.topics.some(({ votes = 0 }) => votes > 0)
  return any && votesWereReset(before.acts, after.acts)
    ? `Votes were reset. Everyone has ${formatCount(after.settings.votesEach, 'new vote')}.`
    : null
}

function phaseAnnouncement(before: BoardView, after: BoardView): string {
  const words = phaseTexts()[after.phase]
  if (before.phase !== 'voting' || after.phase === 'closed') return words
  return after.votesHidden ? `${words} Votes stay hidden until voting ends.` : `Voting is over. ${words}`
}

function phaseTimerAnnouncement({ clock: was, phase }: BoardView, { clock: is, phase: now }: BoardView): string | null {
  if (is && is.id !== was?.id) return `Timer set to ${durationText(is.lengthMs / 1000)}.`
  return was && !is && phase === now ? t('The timer was stopped.') : null
}

/** Announces a thumb vote's result ("Thumbs: 3 more time, …"), or that the countdown to its effect was stopped. */
function thumbVoteAnnouncement({ round: was }: BoardView, after: BoardView): string | null {
  const { round: is, current } = after
  if (!is || is.open || was?.id !== is.id) return null
  const stays = current?.roundId === is.id
  if (!was.open)
    return stays && was.actsAt !== null && is.actsAt === null
      ? `The countdown was stopped. The ${thumbVoteDeciderLabel(after)} decides.`
      : null
  const { tally, outcome } = is
  const counts = thumbChoices().map(({ value, word }) => `${tally?.[value]} ${word.toLowerCase()}`)
  const acts = is.actsAt === null ? '' : ` ${inSeconds(OVERRULE_MS / 1000)}`
  const parts = [
    tally && is.thumbs > 0 && `Thumbs: ${counts.join(', ')}.`,
    stays && outcome && `${thumbVoteOutcomeText(outcome, after)}${acts}.`,
  ]
  return parts.filter(Boolean).join(' ') || null
}

function currentTopicAnnouncement(before: BoardView, after: BoardView): string | null {
  const was = before.current
  const is = after.current
  const title = (topicId: string) => after.topics.find(({ id }) => id === topicId)?.title ?? 'a topic'
  if (!is) return was && after.phase !== 'closed' ? `Done: ${title(was.topicId)}` : null
  const length = durationText(is.timebox.lengthMs / 1000)
  if (is.topicId !== was?.topicId) return `${length} for: ${title(is.topicId)}`
  if (is.roundId && !was.roundId) return t('Time’s up. Another sip? Vote with your thumb.')
  if (is.timebox.id !== was.timebox.id) return `${length} more.`
  const paused = is.timebox.endsAt === null
  if (paused === (was.timebox.endsAt === null)) return null
  return paused ? t('The timer is paused.') : t('The timer is running again.')
}
