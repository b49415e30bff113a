import type { BoardState } from '#components/board/live/store.ts'
import type { RefusalCode } from '#domains/board/model/refusals'
import type { Id } from '#domains/board/model/state'
import { isFromBeforeStartOver } from '#domains/board/rules/start-over'
import type { TopicView } from '#domains/board/view/view'
import type { TypedText } from './text-storage.ts'

// A typed text is in exactly one place: its field, the outbox, the server, or Not saved.

/** The topic under which a note for `topicId` appears: that one, or the one that it was merged into. */
export function topicOfNote({ view, index }: BoardState, topicId: Id): TopicView | undefined {
  return index.topics.get(topicId) ?? view.topics.find(({ merged }) => merged?.some(({ id }) => id === topicId))
}

/** Why there is nothing left that a text could be saved to, or null. */
export function whyOrphaned(state: BoardState, { command }: TypedText): RefusalCode | null {
  const { view, index } = state
  if (isFromBeforeStartOver(command, view.acts)) return 'started-over'
  if (command.type === 'add-line') return topicOfNote(state, command.topicId) ? null : 'no-such-topic'
  if ('topicId' in command && !index.topics.has(command.topicId)) return 'no-such-topic'

  const lacksNote = 'lineId' in command && !view.lines.some(({ id }) => id === command.lineId)
  return lacksNote ? 'no-such-line' : null
}

/** The text that a field shows whenever it is open. */
export function textOfField(state: BoardState, field: string): TypedText | undefined {
  return state.texts.findLast((text) => text.field === field && !text.isSent && !whyOrphaned(state, text))
}

export function isInOpenField(state: BoardState, text: TypedText): boolean {
  return state.openFields.some((field) => textOfField(state, field) === text)
}

export function notSavedTextsOf(state: BoardState): TypedText[] {
  return state.texts.filter((text) => !text.isSent && !isInOpenField(state, text))
}
