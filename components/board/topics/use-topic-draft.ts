'use client'

import { useCallback, useEffect, useRef, useState } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { checkedDraftValue, useDraft } from '#components/board/parts/use-draft.ts'

export type TopicDraft = { title: string; details: string; anonymous: boolean }

export const emptyTopicDraft: TopicDraft = { title: '', details: '', anonymous: false }

/**
 * Keeps the fields of a topic's form, its `draft` and this tab's storage alike. The fields are uncontrolled, so that
 * what was typed before the scripts started stays. `isStored` is false when a topic is edited.
 */
export function useTopicDraft(first: TopicDraft, isStored: boolean) {
  const { boardId } = useBoardLive()
  const [draft, setDraft] = useState(first)
  const [wasEdited, setEdited] = useState(false)
  const title = useRef<HTMLTextAreaElement>(null)
  const details = useRef<HTMLTextAreaElement>(null)
  const anonymous = useRef<HTMLInputElement>(null)

  // Not translated: a storage key.
  const nameOf = (field: string) => (isStored ? `topic ${boardId} ${field}` : null)
  const storeTitle = useDraft(nameOf('title'), title)
  const storeDetails = useDraft(nameOf('details'), details)
  const storeAnonymous = useDraft(nameOf('anonymous'), anonymous)

  const read = useCallback(
    (): TopicDraft => ({
      title: title.current?.value ?? '',
      details: details.current?.value ?? '',
      anonymous: anonymous.current?.checked ?? false,
    }),
    [],
  )
  // Runs after the stored draft was restored above.
  useEffect(() => setDraft(read()), [read])

  function save(next: TopicDraft): void {
    setDraft(next)
    storeTitle(next.title)
    storeDetails(next.details)
    storeAnonymous(next.anonymous ? checkedDraftValue : '')
  }

  function fill(next: TopicDraft): void {
    if (title.current) title.current.value = next.title
    if (details.current) details.current.value = next.details
    if (anonymous.current) anonymous.current.checked = next.anonymous
    save(next)
    setEdited(false)
  }

  function saveTyped(): void {
    save(read())
    setEdited(true)
  }

  const isBegun = wasEdited || draft.title !== '' || draft.details !== ''
  return { draft, isBegun, fields: { title, details, anonymous }, read, fill, saveTyped }
}
