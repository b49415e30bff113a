'use client'

import { type RefObject, useEffect } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { viewerIdsOf } from '#components/board/live/store.ts'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'

export const checkedDraftValue = 'on'

/**
 * Restores a field's unsent value from this tab's storage, and returns a function that saves it. Drafts are per user.
 * With a null key, nothing is stored.
 */
export function useDraft(
  key: string | null,
  field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>,
): (text: string) => void {
  const name = useDraftKey(key)
  useEffect(() => {
    const stored = name === null ? null : readTabDraft(name)
    const input = field.current
    if (!stored || !input) return
    if (input.type === 'checkbox') return void Object.assign(input, { checked: true })
    if (input.value !== '') return
    input.value = stored
  }, [name, field])
  return (text) => {
    if (name !== null) storeTabDraft(name, text)
  }
}

export function useDraftKey(key: string | null): string | null {
  const who = useBoard(({ me, viewer }) => viewerIdsOf(me, viewer)[0] ?? '')
  return key === null ? null : draftKey(who, key)
}
