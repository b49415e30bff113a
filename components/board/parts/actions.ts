import type { CommandDraft } from '#components/board/live/live-board.ts'
import { phaseAfterPendingCommands } from '#components/board/live/phase-after-pending-commands.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { isModerator, isOnBoard, ownParticipantId, raisedHandsOf } from '#components/board/seat/people.ts'
import { mayRunDiscussion } from '#components/board/stage/may-run-discussion.ts'
import { acceptsTaps } from '#components/board/stage/real-thumbs.ts'
import { nextTopicOf } from '#components/board/stage/stage-topics.ts'
import { currentThumbVoteOf, hasNoTableYet, mustChooseTable } from '#components/board/stage/thumb-vote-state.ts'
import type { Current, Id, Phase, ThumbValue } from '#domains/board/model/state'
import type { ActView } from '#domains/board/view/moderator-log'

// What the board's buttons and shortcuts do. Each action gives its command, or null if the viewer can't use it now.

type CommandOf = (state: BoardState) => CommandDraft | null

type TimerState = 'counting' | 'paused' | 'over'

function timerStateOf({ roundId, timebox }: Current): TimerState {
  if (roundId) return 'over'
  return timebox.endsAt === null ? 'paused' : 'counting'
}

/** An action for whoever runs the current topic. */
function onTopic(commandOf: (current: Current, state: BoardState) => CommandDraft | null): CommandOf {
  return (state) => (state.view.current && mayRunDiscussion(state) ? commandOf(state.view.current, state) : null)
}

/** An action on the current topic's timer, in one of these states. */
function onTimer(states: TimerState[], commandOf: (timeboxId: Id) => CommandDraft): CommandOf {
  return onTopic((current) => (states.includes(timerStateOf(current)) ? commandOf(current.timebox.id) : null))
}

const pause = onTimer(['counting'], (timeboxId) => ({ type: 'pause-timebox', timeboxId }))
const resume = onTimer(['paused'], (timeboxId) => ({ type: 'resume-timebox', timeboxId }))

function addSeconds(seconds: number): CommandOf {
  return onTimer(['counting', 'paused'], (timeboxId) => ({ type: 'extend-timebox', timeboxId, seconds }))
}

export function mayStartTopic(state: BoardState): boolean {
  const { phase, current, cancelled } = state.view
  return phase === 'discussing' && !current && !cancelled && mayRunDiscussion(state)
}

function start(state: BoardState): CommandDraft | null {
  const topic = nextTopicOf(state)
  return topic && mayStartTopic(state) ? { type: 'start-topic', topicId: topic.id } : null
}

type EndTopicCommand = Extract<CommandDraft, { type: 'finish-topic' | 'next-topic' }>

function finish({ timebox }: Current): EndTopicCommand {
  return { type: 'finish-topic', timeboxId: timebox.id }
}

function goToNextTopic(current: Current, state: BoardState): EndTopicCommand {
  const topic = nextTopicOf(state)
  return topic ? { type: 'next-topic', timeboxId: current.timebox.id, topicId: topic.id } : finish(current)
}

function skip(current: Current, state: BoardState): EndTopicCommand {
  return { ...goToNextTopic(current, state), parkTopicIds: [current.topicId] }
}

function stopCountdown({ timebox }: Current, state: BoardState): CommandDraft | null {
  return currentThumbVoteOf(state)?.actsAt ? { type: 'hold-outcome', timeboxId: timebox.id } : null
}

/** Calls on the first raised hand. If no hand is raised, it ends the speaker's turn. */
function callOnNextSpeaker({ topicId }: Current, { view }: BoardState): CommandDraft | null {
  const participantId = raisedHandsOf(view)[0]?.id ?? null
  return participantId || view.speakerId ? { type: 'call-on', topicId, participantId } : null
}

function toggleHand(state: BoardState): CommandDraft | null {
  const participantId = ownParticipantId(state)
  const topicId = state.view.current?.topicId
  if (!participantId || !topicId) return null

  // Someone without a table can't raise a hand, but can lower one that they raised before the room was split.
  if (state.index.people.get(participantId)?.hand) return { type: 'lower-hand', topicId, participantId }
  return mustChooseTable(state) ? null : { type: 'raise-hand', topicId, participantId }
}

function toggleDone(state: BoardState): CommandDraft | null {
  const { view, me } = state
  return view.phase === 'voting' && view.voting && isOnBoard(state) ? { type: 'set-done', done: !me?.done } : null
}

function giveThumb(value: ThumbValue): CommandOf {
  return (state) => {
    const { current } = state.view
    if (!current || !acceptsTaps(currentThumbVoteOf(state), state.view) || hasNoTableYet(state)) return null

    return { type: 'thumb', timeboxId: current.timebox.id, value }
  }
}

function switchTo(phase: Phase): CommandOf {
  return (state) => {
    if (!isModerator(state) || state.view.stage === 'closed') return null

    const { current, tables } = state.view
    const from = phaseAfterPendingCommands(state)
    const isTopicRunning = tables ? tables.some((table) => table.current) : current !== null
    if (phase === 'discussing' || !isTopicRunning) return { type: 'set-phase', phase, from }

    const finished = current && !tables && { finishTopicId: current.topicId }
    return { type: 'set-phase', phase, from, ...finished, keepUntouched: true }
  }
}

const actions = {
  done: toggleDone,
  hand: toggleHand,
  'thumb-up': giveThumb('up'),
  'thumb-sideways': giveThumb('sideways'),
  'thumb-down': giveThumb('down'),

  'start-or-pause': (state) => start(state) ?? pause(state) ?? resume(state),
  'minute-more': addSeconds(60),
  'minute-less': addSeconds(-60),
  'start-thumb-vote': onTimer(['counting', 'paused'], (timeboxId) => ({ type: 'end-timebox', timeboxId })),
  'more-time': onTimer(['over'], (timeboxId) => ({ type: 'continue-topic', timeboxId })),
  'stop-countdown': onTopic(stopCountdown),
  'next-speaker': onTopic(callOnNextSpeaker),
  'next-topic': onTopic(goToNextTopic),
  finish: onTopic(finish),
  skip: onTopic(skip),
  park: onTopic(({ topicId }, state) => (isModerator(state) ? { type: 'park-topic', topicId } : null)),

  'phase-collecting': switchTo('collecting'),
  'phase-voting': switchTo('voting'),
  'phase-discussing': switchTo('discussing'),
} satisfies Record<string, CommandOf>

export type BoardAction = keyof typeof actions

export function isBoardAction(name: string): name is BoardAction {
  return Object.hasOwn(actions, name)
}

export function commandOfAction(action: BoardAction, state: BoardState): CommandDraft | null {
  return actions[action](state)
}

/** How long the board offers Undo. The moderator log offers it for longer. */
export const undoOfferMs = 30_000

/** The entry of the moderator log that the viewer could undo, however old it is. */
export function undoableActOf(state: BoardState): ActView | undefined {
  const { acts, undoable, cancelled } = state.view
  if (!mayRunDiscussion(state) || cancelled) return undefined

  return acts.findLast((act) => act.id === undoable && offersUndo(act) && (act.table || isModerator(state)))
}

/** A thumb vote opens at once after `end-timebox`, so the server would refuse to undo that. */
export const offersUndo = ({ kind }: ActView): boolean => kind !== 'end-timebox'
