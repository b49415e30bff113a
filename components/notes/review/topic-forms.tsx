'use client'

import { Pencil } from 'lucide'
import { type MouseEvent, type ReactNode, useEffect, useEffectEvent } from 'react'
import { flushSync } from 'react-dom'
import { parseOverlaps } from '#components/editor/form-overlaps.ts'
import { LockedWhileSaving } from '#components/editor/locked-while-saving.tsx'
import { OverlapList } from '#components/editor/overlap-list.tsx'
import { useTextTypedBeforeHydration } from '#components/editor/use-text-typed-before-hydration.ts'
import { buttonClass } from '#components/ui/button-class.ts'
import { TextArea, TextInput } from '#components/ui/field.tsx'
import type { FormAction, FormValues } from '#components/ui/form/form-state.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { NotesVisibility } from '#domains/notes/view'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { BlockingNotice, useReviewDrafts } from './review-drafts.tsx'
import { scopeOfTopic, takeawayFieldOf, textFieldOf } from './topic-fields.ts'
import { useEditForm } from './use-edit-form.ts'

/** `seen` is who reads the notes, and `revision` is theirs, as the page shows them. */
type Place = { eventId: string; topicId: string; seen: NotesVisibility; revision: string }
type Props = { place: Place; title: string; action: FormAction }

// Edit and Cancel are links, so that they work without scripts.
const quietButton = buttonClass({ variant: 'quiet', size: 'small' })

export function EditTopicLink({ place, title }: Omit<Props, 'action'>): ReactNode {
  const { setIsOpen } = useReviewDrafts()
  const id = textFieldOf(place.topicId)

  function open(event: MouseEvent): void {
    event.preventDefault()
    flushSync(() => setIsOpen(id, true))

    // Before the heading, the first key would break it.
    const field = document.getElementById(id) as HTMLTextAreaElement
    field.setSelectionRange(field.value.length, field.value.length)
    field.focus()
  }

  return (
    <a
      data-edits-topic
      href={paths.organizeNotesTopic(place.eventId, place.topicId)}
      className={quietButton}
      onClick={open}
    >
      <Icon of={Pencil} size={16} />
      {t('Edit')}
      <span className="sr-only">: {title}</span>
    </a>
  )
}

type TextProps = Props & { text: string }

/** A topic's Markdown, once Edit was pressed. review.css hides the topic meanwhile. */
export function TopicForm(props: TextProps): ReactNode {
  const { openIds } = useReviewDrafts()

  return openIds.includes(textFieldOf(props.place.topicId)) ? <OpenTopicForm {...props} /> : null
}

function OpenTopicForm({ place, title, text, action }: TextProps): ReactNode {
  const id = textFieldOf(place.topicId)
  useTextTypedBeforeHydration(id)
  const { problem, values, isUnsaved, close, form } = useEditForm(action, {
    field: id,
    name: 'markdown',
    revision: place.revision,
    text,
  })
  const { revision = '', base = '', markdown = '', overlaps = '' } = values

  // An untouched form would hide a newer text, which could then be published unseen.
  const closeIfUntouched = useEffectEvent((saved: string) => {
    if (!isUnsaved && saved !== base) close()
  })
  useEffect(() => closeIfUntouched(text), [text])

  function cancel(event: MouseEvent): void {
    event.preventDefault()
    close()
  }

  return (
    <form {...form} className="notes-topic-form">
      <HiddenFields {...place} {...{ revision, base, overlaps }} kind="text" />
      <BlockingNotice id={id} />
      <LockedWhileSaving className="min-w-0">
        <TextArea
          scope={scopeOfTopic(place.topicId)}
          name="markdown"
          label={`${t('Edit')}: ${title}`}
          defaultValue={markdown}
          rows={markdown.split('\n').length + 1}
          className="font-mono"
        />
      </LockedWhileSaving>
      <FormErrors failure={problem} />
      {overlaps ? <OverlapList merged={parseOverlaps(values)} /> : null}
      <p className="flex gap-2">
        <SubmitButton variant="secondary" size="small">
          {t('Save topic')}
        </SubmitButton>
        <a href={paths.organizeNotes(place.eventId)} className={quietButton} onClick={cancel}>
          {t('Cancel')}
        </a>
      </p>
    </form>
  )
}

export function TakeawayForm({ place, title, action }: Props): ReactNode {
  const id = takeawayFieldOf(place.topicId)
  const { problem, values, form } = useEditForm(action, {
    field: id,
    name: 'takeaway',
    revision: place.revision,
    text: '',
  })

  return (
    <form {...form} className="notes-takeaway-form">
      <HiddenFields {...place} revision={values.revision ?? ''} kind="takeaway" />
      <BlockingNotice id={id} />
      <FormErrors failure={problem} />
      <LockedWhileSaving className="notes-takeaway-field">
        <TextInput
          scope={scopeOfTopic(place.topicId)}
          name="takeaway"
          label={`${t('Add a takeaway')}: ${title}`}
          placeholder={t('Add a takeaway')}
          defaultValue={values.takeaway ?? ''}
          required
        />
        <SubmitButton variant="secondary" size="small">
          {t('Save')}
          <span className="sr-only">: {title}</span>
        </SubmitButton>
      </LockedWhileSaving>
    </form>
  )
}

const HiddenFields = (fields: FormValues): ReactNode =>
  Object.entries(fields).map(([name, value]) => (
    <input key={name} type="hidden" name={name} value={value} data-keeps-draft />
  ))
