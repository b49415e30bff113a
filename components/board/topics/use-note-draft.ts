import { useEffect } from 'react'
import { useDraftKey } from '#components/board/parts/use-draft.ts'
import { readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { LineKind } from '#domains/board/model/state'
import type { LineView } from '#domains/board/view/view'

export type LineDraft = { kind: LineKind; text: string; topicId?: string } & Pick<LineView, 'ownerId' | 'due'>

/** Stores an unsent note in this tab, like `useDraft`. A null key stores nothing. `onRestored` must be stable. */
export function useNoteDraft(key: string | null, onRestored: (draft: LineDraft) => void): (draft: LineDraft) => void {
  const name = useDraftKey(key)
  useEffect(() => {
    const stored = name === null ? null : readTabDraft(name)
    if (stored) onRestored(JSON.parse(stored))
  }, [name, onRestored])
  return (draft) => {
    if (name !== null) storeTabDraft(name, draft.text === '' ? '' : JSON.stringify(draft))
  }
}

// Not translated: a key. `id` is the board's for the field beside the current topic, and else the topic's.
export const noteDraftName = (id: string): string => `line ${id}`
