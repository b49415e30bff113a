import type { BoardEvent, LoggedEvent } from '#domains/board/model/board-events'

const emptyTexts = { name: '', title: '', details: '', text: '' }

/** Restores a logged event for `evolve`, with empty names and texts. */
export function withEmptyTexts(event: LoggedEvent): BoardEvent {
  return { ...emptyTexts, ...event } as BoardEvent
}
