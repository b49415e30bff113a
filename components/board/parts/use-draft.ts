'use client'

import { type RefObject, useEffect } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { type BoardState, viewerIdsOf } from '#components/board/live/store.ts'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

export const checkedDraftValue = 'on'

/**
 * Restores a field's unsent value from this tab's storage, and returns a function that saves it. Drafts are per user,
 * and a visitor's become theirs when they join or sign in. With a null key, nothing is stored.
 */
export function useDraft(
  key: string | null,
  field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>,
): (text: string) => void {
  const { store } = useBoardLive()
  const who = useBoard(draftOwnerOf)

  useEffect(() => {
    if (key === null) return

    if (who) adoptVisitorDraft(who, key)
    const stored = readTabDraft(draftKey(who, key))
    const input = field.current
    if (!stored || !input) return

    if (input.type === 'checkbox') Object.assign(input, { checked: true })
    else input.value ||= stored
  }, [who, key, field])

  // Reads the owner anew, since a form may call this after its visitor has joined.
  return (text) => {
    if (key !== null) storeTabDraft(draftKey(draftOwnerOf(store.get()), key), text)
  }
}

/** Empty for a visitor. */
export function draftOwnerOf({ me, viewer }: BoardState): string {
  return viewerIdsOf(me, viewer)[0] ?? ''
}

function adoptVisitorDraft(who: string, key: string): void {
  const text = readTabDraft(draftKey('', key))
  if (!text) return

  storeTabDraft(draftKey(who, key), text)
  storeTabDraft(draftKey('', key), '')
}

export function useDraftKey(key: string | null): string | null {
  const who = useBoard(draftOwnerOf)
  return key === null ? null : draftKey(who, key)
}
