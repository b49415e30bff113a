import type { BoardLive, CommandDraft } from '#components/board/live/live-board.ts'
import { boardPlace } from '#components/board/live/places.ts'
import type { BoardState } from '#components/board/live/store.ts'
import { commandOfAction, isBoardAction, undoableActOf, undoOfferMs } from '#components/board/parts/actions.ts'
import type { DialogRequest } from '#components/board/parts/dialog-context.ts'
import { focusNoteField, startProposing } from '#components/board/parts/focus-fields.ts'
import { isWaiting } from '#components/board/parts/waiting-commands.ts'
import { isModerator, mayPropose } from '#components/board/seat/people.ts'
import { castVote, ownVoteCount, takeVoteBack } from '#components/board/voting/use-voting.ts'
import type { Instant } from '#domains/board/model/state'
import { isNextTopicEntry } from '#domains/board/rules/going-back'
import { grabCard } from './grab-card.ts'
import type { CardAction, DialogAction, ShortcutAction } from './shortcut-keys.ts'

export type ShortcutContext = {
  live: Pick<BoardLive, 'run' | 'store' | 'clock'>
  /** Missing in the pop-out, which has no dialogs, cards or fields. */
  openDialog?: ((dialog: DialogRequest) => void) | undefined
}

type Effect = () => void

/** What a shortcut does, or null if the viewer can't use it now. `from` is the element with the focus. */
export function effectOfShortcut(
  action: ShortcutAction,
  from: Element,
  { live, openDialog }: ShortcutContext,
): Effect | null {
  const state = live.store.get()

  if (action === 'next-topic' && hasTopicJustStarted(state, from.ownerDocument)) return null
  if (isBoardAction(action) || action === 'undo') {
    const command = action === 'undo' ? undoCommandOf(state, live.clock.now()) : commandOfAction(action, state)
    // Like +1 min, the keys for minutes are meant to be pressed repeatedly.
    if (!command || (command.type !== 'extend-timebox' && isWaiting(state, command))) return null

    return () => void live.run(command, boardPlace)
  }
  if (!openDialog) return null

  const card = from.closest<HTMLElement>('.topic')
  switch (action) {
    case 'vote':
    case 'unvote':
    case 'move':
      return card && effectOnCard(action, card, live)
    case 'next-card':
    case 'last-card':
      return () => focusAdjacentCard(from, action === 'next-card' ? 1 : -1)
    case 'propose':
      return mayPropose(state) ? () => startProposing(openDialog) : null
    case 'line':
      return () => focusNoteField(card)
    default:
      return mayOpen(action, state) ? () => openDialog({ kind: action }) : null
  }
}

/** Next topic ignores a press that was meant for the topic before. Only its button knows when this screen got the new one. */
function hasTopicJustStarted({ view }: BoardState, page: Document): boolean {
  // A topic's first timebox has the id of the command that started it.
  const followsAnother = view.acts.some((act) => isNextTopicEntry(act) && act.id === view.current?.timebox.id)
  return followsAnother && page.querySelector('.next-step[data-just-changed]') !== null
}

function undoCommandOf(state: BoardState, now: Instant): CommandDraft | null {
  const act = undoableActOf(state)
  return act && now < act.at + undoOfferMs ? { type: 'undo', actId: act.id } : null
}

function mayOpen(dialog: DialogAction, state: BoardState): boolean {
  if (dialog === 'people' || dialog === 'log' || dialog === 'shortcuts') return true
  if (state.view.stage === 'closed') return false

  return dialog === 'invite' || dialog === 'alerts' || isModerator(state)
}

function effectOnCard(action: CardAction, card: HTMLElement, live: ShortcutContext['live']): Effect | null {
  const state = live.store.get()
  const { view } = state
  const topic = state.index.topics.get(card.dataset.topic ?? '')
  if (!topic || view.stage === 'closed') return null

  if (action === 'move') return isModerator(state) && topic.status === 'open' ? () => grabCard(card, live) : null
  if (!view.voting) return null

  const hasVoted = ownVoteCount(state, topic.id) > 0
  if (action === 'unvote') return hasVoted ? () => takeVoteBack(live, topic.id) : null
  return !hasVoted || view.settings.stacking ? () => void castVote(live, topic.id) : null
}

function focusAdjacentCard(from: Element, by: 1 | -1): void {
  const cards = [...document.querySelectorAll('.topic')].filter((card) => !card.closest('details:not([open])'))
  const at = cards.findIndex((card) => card.contains(from))
  const first = by === 1 ? 0 : cards.length - 1
  cards[at < 0 ? first : at + by]?.querySelector<HTMLElement>('.topic-title')?.focus()
}
