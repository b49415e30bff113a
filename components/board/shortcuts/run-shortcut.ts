import { commandOfAction, isBoardAction, undoableActOf, undoOfferMs } from '#components/board/live/actions.ts'
import type { BoardLive, CommandDraft } from '#components/board/live/live-board.ts'
import { isModerator, mayPropose } from '#components/board/live/people.ts'
import { boardPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import type { DialogKind } from '#components/board/parts/dialog-context.ts'
import { focusNoteField, startProposing } from '#components/board/parts/focus-fields.ts'
import { castVote, ownVoteCount, takeVoteBack } from '#components/board/voting/use-voting.ts'
import type { Instant } from '#lib/board/model/state'
import { grabCard } from './grab-card.ts'
import type { CardAction, DialogAction, ShortcutAction } from './shortcut-keys.ts'

export type ShortcutContext = {
  live: Pick<BoardLive, 'run' | 'store' | 'clock'>
  /** Missing in the pop-out, which has no dialogs, cards or fields. */
  openDialog?: ((dialog: DialogKind) => void) | undefined
}

/** Does what a shortcut stands for, if the viewer may do that now. `from` is the element with the focus. */
export function runShortcut(action: ShortcutAction, from: Element, { live, openDialog }: ShortcutContext): void {
  const state = live.store.get()

  if (isBoardAction(action) || action === 'undo') {
    const command = action === 'undo' ? undoCommandOf(state, live.clock.now()) : commandOfAction(action, state)
    if (command) void live.run(command, boardPlace)
    return
  }
  if (!openDialog) return

  switch (action) {
    case 'vote':
    case 'unvote':
    case 'move':
      runOnCard(action, from.closest('.topic'), live)
      break
    case 'next-card':
    case 'last-card':
      focusAdjacentCard(from, action === 'next-card' ? 1 : -1)
      break
    case 'propose':
      if (mayPropose(state)) startProposing(openDialog)
      break
    case 'line':
      focusNoteField()
      break
    default:
      if (mayOpen(action, state)) openDialog({ kind: action })
  }
}

function undoCommandOf(state: BoardState, now: Instant): CommandDraft | null {
  const act = undoableActOf(state)
  return act && now < act.at + undoOfferMs ? { type: 'undo', actId: act.id } : null
}

function mayOpen(dialog: DialogAction, state: BoardState): boolean {
  if (dialog === 'people' || dialog === 'acts' || dialog === 'keys') return true
  if (state.view.stage === 'closed') return false

  return dialog === 'share' || dialog === 'signals' || isModerator(state)
}

function runOnCard(action: CardAction, card: HTMLElement | null, live: ShortcutContext['live']): void {
  const state = live.store.get()
  const topic = state.index.topics.get(card?.dataset.topic ?? '')
  if (!card || !topic || state.view.stage === 'closed') return

  if (action === 'move' && isModerator(state) && topic.status === 'open') grabCard(card, live)
  if (!state.view.voting) return

  const hasVoted = ownVoteCount(state, topic.id) > 0
  if (action === 'vote' && (!hasVoted || state.view.settings.stacking)) void castVote(live, topic.id)
  if (action === 'unvote' && hasVoted) takeVoteBack(live, topic.id)
}

function focusAdjacentCard(from: Element, by: 1 | -1): void {
  const cards = [...document.querySelectorAll('.topic')].filter((card) => !card.closest('details:not([open])'))
  const at = cards.findIndex((card) => card.contains(from))
  const first = by === 1 ? 0 : cards.length - 1
  cards[at < 0 ? first : at + by]?.querySelector<HTMLElement>('.topic-title')?.focus()
}
