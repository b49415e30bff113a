'use client'

import { useRef, useState } from 'react'
import { newTopicField, titleEditField, topicEditField } from '#components/board/live/places.ts'
import type { TextDraft } from '#components/board/texts/text-commands.ts'
import { useTextField } from '#components/board/texts/use-text-field.ts'
import type { Id } from '#domains/board/model/state'

export type TopicDraft = { title: string; details: string; anonymous: boolean }

export const emptyTopicDraft: TopicDraft = { title: '', details: '', anonymous: false }

/** `topicId` is the topic to edit. With `onlyTitle`, it keeps its details. */
type Purpose = { topicId: Id | undefined; onlyTitle: boolean }

/** Keeps the fields of a topic's form, its `draft` and its typed text alike. */
export function useTopicDraft(first: TopicDraft, purpose: Purpose) {
  const [draft, setDraft] = useState(first)
  const [wasEdited, setEdited] = useState(false)
  const title = useRef<HTMLTextAreaElement>(null)
  const details = useRef<HTMLTextAreaElement>(null)
  const anonymous = useRef<HTMLInputElement>(null)

  const read = (): TopicDraft => ({
    title: title.current?.value ?? '',
    details: details.current?.value ?? '',
    anonymous: anonymous.current?.checked ?? false,
  })

  function fill(next: TopicDraft): void {
    if (title.current) title.current.value = next.title
    if (details.current) details.current.value = next.details
    if (anonymous.current) anonymous.current.checked = next.anonymous
    setDraft(next)
    setEdited(false)
  }

  const place = fieldOf(purpose)
  const textField = useTextField({
    field: place,
    prefilled: commandOfTopic(first, purpose),
    read: () => commandOfTopic(read(), purpose),
    show: (command) => fill({ ...(purpose.topicId ? first : emptyTopicDraft), ...command }),
  })

  function write(): void {
    setDraft(read())
    setEdited(true)
    textField.write()
  }

  const isBegun = wasEdited || draft.title !== '' || draft.details !== ''
  return {
    draft,
    isBegun,
    place,
    textField: { ...textField, write },
    inputs: { title, details, anonymous },
    read,
    fill,
  }
}

function fieldOf({ topicId, onlyTitle }: Purpose): string {
  if (!topicId) return newTopicField
  return onlyTitle ? titleEditField(topicId) : topicEditField(topicId)
}

function commandOfTopic({ title, details, anonymous }: TopicDraft, { topicId, onlyTitle }: Purpose): TextDraft {
  if (!topicId) return { type: 'propose', title, details, ...(anonymous && { anonymous }) }

  return { type: 'edit-topic', topicId, title, ...(onlyTitle ? { details: '', onlyTitle } : { details }) }
}
