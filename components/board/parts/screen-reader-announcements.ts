import { votesWereReset } from '#components/board/live/changes-while-away.ts'
import { nextExtensionSeconds, whoDecidesText } from '#components/board/stage/thumb-vote-texts.ts'
import { hasTooFewTopics } from '#components/board/voting/possible-votes.ts'
import type { Outcome } from '#domains/board/model/state'
import { OVERRULE_MS } from '#domains/board/rules/thumb-vote'
import type { BoardView, Me, Tally } from '#domains/board/view/view'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'
import { bidiIsolate, durationText } from './labels-and-formatting.ts'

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
    endedTopicAnnouncement(before, after),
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
  return is
    ? t('{count, plural, one {There is # table now.} other {There are # tables now.}}', { count: is.length })
    : t('We’re back at one table.')
}

function actingModeratorAnnouncement(
  { deputyId: was }: BoardView,
  { deputyId: is, people, phase }: BoardView,
): string | null {
  if (was === is || phase === 'closed') return null
  if (is === null) return t('There’s no acting moderator anymore.')
  const name = people.find(({ id }) => id === is)?.name
  return name ? t('{name} is acting moderator.', { name: bidiIsolate(name) }) : t('Someone is acting moderator.')
}

/** The announcement that votes were reset. Null if they weren't, or if the viewer could see that there were none. */
function voteResetAnnouncement(before: BoardView, after: BoardView): string | null {
  const any = before.votesHidden || before.topics.some(({ votes = 0 }) => votes > 0)
  if (!any || !votesWereReset(before.acts, after.acts)) return null
  if (hasTooFewTopics(after)) return t('Votes were reset.')

  return t('Votes were reset. Everyone has {count, plural, one {# new vote} other {# new votes}}.', {
    count: after.settings.votesEach,
  })
}

function phaseAnnouncement(before: BoardView, after: BoardView): string {
  const words = phaseTexts()[after.phase]
  if (after.phase === 'closed')
    return asksForTakeaway(after) ? t('The closing round is starting. Add your takeaway.') : words
  if (before.phase !== 'voting') return words

  return after.votesHidden
    ? `${words} ${t('Votes stay hidden until voting ends.')}`
    : `${t('Voting is over.')} ${words}`
}

/** False if nothing was discussed, as before the event, and for visitors, whose view names no people. */
function asksForTakeaway({ topics, people, notesWithheld }: BoardView): boolean {
  return people.length > 0 && !notesWithheld && topics.some(({ status }) => status === 'discussed')
}

function phaseTimerAnnouncement({ clock: was, phase }: BoardView, { clock: is, phase: now }: BoardView): string | null {
  if (is && is.id !== was?.id) return t('Timer set to {duration}.', { duration: durationText(is.lengthMs / 1000) })
  return was && !is && phase === now ? t('The timer was stopped.') : null
}

/** Announces a thumb vote's result ("Thumbs: 3 more time, …"), or that the countdown to its effect was stopped. */
function thumbVoteAnnouncement({ round: was }: BoardView, after: BoardView): string | null {
  const { round: is, current } = after
  if (!is || is.open || was?.id !== is.id) return null
  const stays = current?.roundId === is.id
  if (!was.open) return stays && was.actsAt !== null && is.actsAt === null ? countdownStoppedText(after) : null
  const { tally, outcome } = is
  const parts = [
    tally && is.thumbs > 0 && tallyText(tally),
    stays && outcome && (is.actsAt === null ? showYourThumbText(after) : comingOutcomeText(outcome, after)),
  ]
  return parts.filter(Boolean).join(' ') || null
}

function countdownStoppedText({ tables }: BoardView): string {
  return tables
    ? t('The countdown was stopped. The table decides.')
    : t('The countdown was stopped. The moderator decides.')
}

function tallyText({ up, sideways, down }: Tally): string {
  return t('Thumbs: {up} more time, {sideways} either, {down} move on.', { up, sideways, down })
}

function comingOutcomeText(outcome: Outcome, view: BoardView): string {
  const seconds = OVERRULE_MS / 1000
  if (outcome === 'continue')
    return t('Another {duration} in {seconds, plural, one {# second} other {# seconds}}.', {
      duration: durationText(nextExtensionSeconds(view)),
      seconds,
    })
  return t('This topic ends in {seconds, plural, one {# second} other {# seconds}}.', { seconds })
}

function showYourThumbText(view: BoardView): string {
  return `${t('Show your thumb')}. ${whoDecidesText(view)}.`
}

function thumbVoteOpenedText(view: BoardView): string {
  const { round, settings } = view
  if (settings.realThumbs) return `${t('Time’s up.')} ${showYourThumbText(view)}`
  if (!round?.endsAt) return t('Time’s up. Another sip? Vote with your thumb.')

  return t('Time’s up. Another sip? Vote with your thumb within {seconds, plural, one {# second} other {# seconds}}.', {
    seconds: settings.romanVoteSeconds,
  })
}

function endedTopicAnnouncement(before: BoardView, { topics, current, phase }: BoardView): string | null {
  const topic = topics.find(({ id }) => id === before.current?.topicId)
  if (topic?.status === 'parked') return t('“{title}” is parked.', { title: topic.title })

  return topic?.status === 'discussed' && !current && phase !== 'closed'
    ? t('Done: {title}', { title: topic.title })
    : null
}

function currentTopicAnnouncement(before: BoardView, after: BoardView): string | null {
  const was = before.current
  const is = after.current
  const title = (topicId: string) =>
    after.topics.find(({ id }) => id === topicId)?.title ?? tIn('in place of a title', 'a topic')
  if (!is) return null
  const length = durationText(is.timebox.lengthMs / 1000)
  if (is.topicId !== was?.topicId) return t('{duration} for: {title}', { duration: length, title: title(is.topicId) })
  if (is.roundId && !was.roundId) return thumbVoteOpenedText(after)
  if (is.timebox.id !== was.timebox.id) return t('{duration} more.', { duration: length })
  const paused = is.timebox.endsAt === null
  if (paused === (was.timebox.endsAt === null)) return null
  return paused ? t('The timer is paused.') : t('The timer is running again.')
}
