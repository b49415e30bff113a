import { createElement, type FunctionComponent } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { BoardProvider } from '#components/board/live/board-provider.tsx'
import type { Viewer } from '#components/board/live/store.ts'
import { useRunControls } from '#components/board/parts/on-demand-controls.ts'
import { useTableComponents } from '#components/board/tables/lazy-split-room-components.ts'
import type { Board } from '#domains/board/model/state'
import { privateViewOfParticipant, viewBoard } from '#domains/board/view/view'
import { noon } from '#tests/unit/board/boards'
import { atEvent } from './board-event.ts'

// Static markup can't wait for code.
await Promise.all([useRunControls.load(), useTableComponents.load()])

/** The HTML of a part of the board for a person, or for a visitor. Mo moderates. */
export function shownTo<P extends object>(
  who: string | null,
  board: Board,
  part: FunctionComponent<P>,
  props: P,
  browser: Partial<Viewer> = {},
): string {
  const moderator = who === 'mo'
  const kind = moderator ? 'moderator' : who ? 'participant' : 'public'
  const me = who ? privateViewOfParticipant(board, who, moderator) : null
  const viewer = { member: who ? { id: `person-${who}`, name: who } : null, going: false, moderator, ...browser }
  const first = { boardId: 'board', view: viewBoard(board, kind), me, present: 2, now: noon, viewer }
  const children = atEvent(createElement(part, props))
  return renderToStaticMarkup(createElement(BoardProvider, { first, children }))
}

/** The text of some HTML as people read it, without the characters that isolate names. */
export function wordsOf(html: string): string {
  const text = html.replaceAll(/<[^>]*>/g, ' ').replaceAll(/[\u2068\u2069]/g, '')
  const plain = text.replaceAll('&#x27;', "'").replaceAll('&amp;', '&').replaceAll('&quot;', '"')
  return plain.replaceAll(/[\s\u00a0]+/g, ' ').trim()
}
