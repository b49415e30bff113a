import { type AlertMoment, findTimerAlertDueBetween } from '#components/board/live/alerts.ts'
import { formatMinutesSeconds } from '#components/board/live/labels-and-formatting.ts'
import { mayRunDiscussion } from '#components/board/live/may-run-discussion.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { isThumbMissing, mayGiveThumb, needsManualThumbDecision } from '#components/board/live/thumb-vote-state.ts'
import type { Instant } from '#lib/board/model/state'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

// What someone who isn't looking at the board needs to know, computed from its state and the server's time.

/** What the viewer should do now: vote, decide whether the topic continues, or take their turn to speak. */
export type Prompt = 'vote' | 'decide' | 'turn'

/** `key` identifies one occasion, so that it causes one alert however often the state is checked. */
export type DueAlert = { key: string; moment: AlertMoment }

const promptTexts = perLanguage(
  (): Record<Prompt, string> => ({ vote: t('Vote now'), decide: t('Decide now'), turn: t('Your turn') }),
)

/** The topic's or the phase's timer, with its whole seconds left. Null if there is none. */
export function timerOf({ view }: BoardState, now: Instant) {
  const timer = view.current?.timebox ?? view.clock
  if (!timer) return null
  const { id, endsAt, lengthMs } = timer
  const leftMs = endsAt === null ? (view.current?.timebox.leftMs ?? 0) : endsAt - now
  // An open thumb vote proves that time is up, even if this device's clock is behind.
  const seconds = view.current?.roundId ? 0 : Math.max(0, Math.ceil(leftMs / 1000))
  return { id, endsAt, lengthMs, seconds }
}

const isSpeaker = ({ view, me }: BoardState) => view.speakerId !== null && view.speakerId === me?.id

const mustDecide = (state: BoardState) => mayRunDiscussion(state) && needsManualThumbDecision(state.view)

const mayVoteForTopics = ({ view, me }: BoardState) => view.phase === 'voting' && me !== null && !me.removed

export function promptOf(state: BoardState): Prompt | null {
  const { view, me } = state
  if (isThumbMissing(state)) return 'vote'
  if (mustDecide(state)) return 'decide'
  if (view.settings.realThumbs && view.current?.roundId && mayGiveThumb(state)) return 'vote'
  if (isSpeaker(state)) return 'turn'
  return mayVoteForTopics(state) && me?.votesLeft && !me.done ? 'vote' : null
}

/** Which alert the viewer gets when a timer ends: to decide, to vote, or only that time is up (`zero`). */
function timeUpMomentOf(state: BoardState): AlertMoment {
  if (!state.view.current) return 'zero'
  if (state.view.settings.realThumbs && mayRunDiscussion(state)) return 'decide'
  return mayGiveThumb(state) ? 'thumbs' : 'zero'
}

// Not translated: a key.
const turnKeyOf = ({ view }: BoardState) => `turn ${view.current?.topicId}`

/** The keys of occasions that are over and may come again: voting for topics, and a turn to speak on the current topic. */
export function endedAlertKeysOf(state: BoardState): string[] {
  return [...(state.view.phase === 'voting' ? [] : ['voting']), ...(isSpeaker(state) ? [] : [turnKeyOf(state)])]
}

export function dueAlertsOf(state: BoardState, now: Instant): DueAlert[] {
  const { view } = state
  const timer = timerOf(state, now)
  const due: DueAlert[] = []
  if (mayVoteForTopics(state)) due.push({ key: 'voting', moment: 'voting' })
  if (timer && timer.endsAt !== null) {
    // Passing infinity as the earlier time finds the alert that applies now, no matter when the last check ran.
    const moment = findTimerAlertDueBetween(Number.POSITIVE_INFINITY, timer.seconds, timer.lengthMs / 1000)
    // The key includes the timer's length, so that added time brings new alerts.
    const key = `${moment} ${timer.id} ${timer.lengthMs}`
    if (moment) due.push({ key, moment: moment === 'zero' ? timeUpMomentOf(state) : moment })
  }
  if (view.round?.outcome === 'undecided' && mustDecide(state))
    // Not translated: a key.
    due.push({ key: `decide ${view.round.id}`, moment: 'decide' })
  if (isSpeaker(state)) due.push({ key: turnKeyOf(state), moment: 'turn' })
  return due
}

/** What goes before the tab's title, such as “Your turn · 3:12”. Empty if there is nothing to say. */
export function tabStatusTextOf(state: BoardState, now: Instant): string {
  const prompt = promptOf(state)
  const timer = timerOf(state, now)
  const hands = mayRunDiscussion(state) ? state.view.counts.hands : 0
  const time = timer && (timer.endsAt === null ? t('Paused') : formatMinutesSeconds(timer.seconds * 1000))
  const isOver = timer?.seconds === 0
  return [
    prompt && promptTexts()[prompt],
    isOver ? !prompt && t('Time’s up') : time,
    hands && t('{count, plural, one {# hand} other {# hands}}', { count: hands }),
  ]
    .filter(Boolean)
    .join(' · ')
}

/** The current topic's title. Empty if it is hidden: a moderator could read it, but may be sharing their screen. */
export function shareableTitleOf({ view, index }: BoardState): string {
  const topic = index.topics.get(view.current?.topicId ?? '')
  return topic && !topic.hidden ? topic.title : ''
}
