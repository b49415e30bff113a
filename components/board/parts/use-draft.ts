'use client'

import { type RefObject, useEffect } from 'react'
import { useBoard } from '#components/board/live/context.tsx'
import { draftAt, draftName, keepDraft } from '../../ui/drafts.ts'
import { whoIsHere } from '../live/store.ts'

/** Stored value of a checked checkbox. */
export const ticked = 'on'

/**
 * Stores a field's unsent value in this tab, for this user. Stores nothing without a key.
 * @param onKept - called with the restored text; must be stable
 */
export function useDraft(
  key: string | null,
  field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>,
  onKept?: (text: string) => void,
): (text: string) => void {
  const name = useDraftName(key)
  useEffect(() => {
    const kept = name === null ? null : draftAt(name)
    const input = field.current
    if (!kept || !input) return
    if (input.type === 'checkbox') return void Object.assign(input, { checked: true })
    if (input.value !== '') return
    input.value = kept
    onKept?.(kept)
  }, [name, field, onKept])
  return (text) => {
    if (name !== null) keepDraft(name, text)
  }
}

/** Storage key of a draft, for this user. Null without a key. */
export function useDraftName(key: string | null): string | null {
  const who = useBoard(({ me, viewer }) => whoIsHere(me, viewer)[0] ?? '')
  return key === null ? null : draftName(who, key)
}
