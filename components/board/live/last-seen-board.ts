import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { Id } from '#domains/board/model/state'
import type { BoardView } from '#domains/board/view/view'
import type { DisconnectionTracker, LastSeen, SeenView } from './changes-while-away.ts'

export type LastSeenOptions = { who(): Id | undefined; boardId: Id; view(): BoardView }

/**
 * Stores the board as this tab last saw it (ids and statuses only). When a phone has unloaded the hidden page, the
 * reloaded page compares the stored board with the current one to show what the user missed.
 */
export function createLastSeenBoardStore(gap: DisconnectionTracker, { boardId, who, view }: LastSeenOptions) {
  // Not translated: a key.
  const name = (): string => draftKey(who() ?? '', `seen ${boardId}`)

  function save(): void {
    const { at, view: seen } = gap.seen(view())
    storeTabDraft(name(), JSON.stringify({ at, view: idsAndStatusesOf(seen) }))
  }

  function saveIfHidden(): void {
    if (document.visibilityState === 'hidden') save()
  }

  return {
    /** Restores the state of an earlier page load, and saves whenever the tab is hidden. Returns a stop function. */
    start(): () => void {
      gap.resume(parseLastSeenBoard(readTabDraft(name())))
      document.addEventListener('visibilitychange', saveIfHidden)
      window.addEventListener('pagehide', save)
      return () => {
        document.removeEventListener('visibilitychange', saveIfHidden)
        window.removeEventListener('pagehide', save)
      }
    },
  }
}

const idOf = ({ id }: { id: Id }) => ({ id })

function idsAndStatusesOf({ phase, cancelled, topics, lines, acts }: SeenView): SeenView {
  return {
    phase,
    cancelled,
    topics: topics.map(({ id, status, merged }) => ({ id, status, ...(merged && { merged: merged.map(idOf) }) })),
    lines: lines.map(idOf),
    acts: acts.filter(({ kind }) => kind === 'fresh-ballots').map(({ id, kind }) => ({ id, kind })),
  }
}

/** Parses the stored last-seen state. Null if there is none, or if it has another shape. */
function parseLastSeenBoard(stored: string | null): LastSeen | null {
  try {
    const { at, view } = JSON.parse(stored ?? '')
    return typeof at === 'number' && [view.topics, view.lines, view.acts].every(Array.isArray) ? { at, view } : null
  } catch {
    return null
  }
}
