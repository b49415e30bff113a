'use client'

import { type FormEvent, type ReactNode, useRef, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Refusal } from '#components/board/live/command-outbox.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { checkedDraftValue, useDraft } from '#components/board/parts/use-draft.ts'
import { Button } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { Checkbox, TextArea } from '#components/ui/field.tsx'
import type { Id } from '#lib/board/model/state'
import { t } from '#lib/translation/t'
import { PopularTopicSuggestions } from './popular-topic-suggestions.tsx'
import { TopicTitleField } from './topic-title-field.tsx'
import { useSimilarTopics } from './use-similar-topics.ts'

type Props = {
  scope: string
  topicId?: Id
  /** The prefilled title, when the user came through a link in the library. */
  idea?: string
  onDone?: () => void
  onCancel?: () => void
}

/** Proposes a topic, or edits one. `scope` keeps ids unique if a page has two of these forms. Drafts survive a reload. */
export function TopicForm({ scope, topicId, idea = '', onDone, onCancel }: Props): ReactNode {
  const live = useBoardLive()
  const { boardId, store } = live
  const topic = useBoard((state) => (topicId ? state.index.topics.get(topicId) : undefined))
  const proposing = useBoard((state) => state.view.proposing)
  const [offered, offer] = useState(idea)
  const [typed, type] = useState(topic?.title ?? idea)
  const found = useSimilarTopics(topicId ? '' : typed)
  const similar = found.components
  const element = useRef<HTMLFormElement>(null)
  const [refusal, setRefusal] = useState<Refusal | null>(null)
  // Not translated: a key.
  const place = topicId ? `edit ${topicId}` : `propose ${scope}`
  const busy = useIsCommandPending(place)
  // The store clears a refusal once it no longer applies, and the form's error then disappears too.
  const refusalStillApplies = useBoard((state) => state.refusals[place] !== undefined)
  const shown = refusal && (refusal.code === missingTitleCode || refusalStillApplies) ? refusal : null
  const [titleField, detailsField] = [useRef<HTMLTextAreaElement>(null), useRef<HTMLTextAreaElement>(null)]
  // Not translated: a storage key.
  const draftNameOf = (field: string) => (topicId ? null : `topic ${boardId} ${field}`)
  const saveTitle = useDraft(draftNameOf('title'), titleField, type)
  const saveDetails = useDraft(draftNameOf('details'), detailsField)
  const isChathamHouse = useBoard(({ view }) => view.settings.chathamHouse)
  const anonymousBox = useRef<HTMLInputElement>(null)
  const saveCheckbox = useDraft(draftNameOf('anonymous'), anonymousBox)
  const saveAnonymous = (anonymous: boolean): void => saveCheckbox(anonymous ? checkedDraftValue : '')

  function saveFormDraft({ title, details, anonymous }: TopicFormValues): void {
    saveTitle(title)
    saveDetails(details)
    saveAnonymous(anonymous)
  }

  async function send(event: FormEvent<HTMLFormElement>): Promise<void> {
    event.preventDefault()
    const form = event.currentTarget
    const { title, details, anonymous } = readTopicForm(form)
    if (!title) {
      const message = t('Enter a topic first.')
      setRefusal({ code: missingTitleCode, message, fields: { title: [message] } })
      store.announce(message)
      focusField(form, 'title')
      return
    }
    await submitTopic(form, { title, details, anonymous })
  }

  /** Sends the topic and clears the form optimistically. If the topic is refused, its text is put back. */
  async function submitTopic(form: HTMLFormElement, { title, details, anonymous }: TopicFormValues): Promise<void> {
    setRefusal(null)
    const command = topicId
      ? { type: 'edit-topic' as const, topicId, title, details }
      : { type: 'propose' as const, title, details, ...(anonymous && { anonymous: true as const }) }
    const sent = live.run(command, place)
    if (!topicId) {
      offer('')
      form.reset()
      type('')
      saveFormDraft(emptyValues)
    }
    const outcome = await sent
    if (outcome.ok) {
      onDone?.()
      return
    }
    setRefusal(outcome.refusal)
    if (!element.current) store.moveRefusalToBoard(place)
    focusField(form, outcome.refusal.fields?.details && !outcome.refusal.fields.title ? 'details' : 'title')
    // Restore the text, unless something new has been typed already.
    restoreFieldIfEmpty(form, 'title', title)
    type(String(new FormData(form).get('title')))
    restoreFieldIfEmpty(form, 'details', details)
    if (anonymousBox.current && anonymous) anonymousBox.current.checked = true
    saveFormDraft({
      title: titleField.current?.value ?? title,
      details: detailsField.current?.value ?? details,
      anonymous: anonymousBox.current?.checked ?? anonymous,
    })
  }

  function proposePopular(title: string): void {
    if (!element.current) return
    void submitTopic(element.current, { ...readTopicForm(element.current), title })
  }

  /** Discards the draft after a vote for a similar topic. */
  function discardDraft(): void {
    offer('')
    element.current?.reset()
    if (titleField.current) titleField.current.value = ''
    saveFormDraft(emptyValues)
    titleField.current?.focus()
    setRefusal(null)
    type('')
    onDone?.()
  }

  if (!topicId && !proposing) return <p className="text-muted">{t('This board isn’t taking new topics right now.')}</p>
  return (
    <form
      ref={element}
      className={cx('grid grid-cols-1 gap-4 wrap-anywhere', !topicId && 'proposes')}
      noValidate
      onInput={topicId ? undefined : live.joinOnTyping}
      onSubmit={(event) => void send(event)}
    >
      <div className="relative">
        <TopicTitleField
          ref={titleField}
          scope={scope}
          text={typed}
          onType={(text) => {
            type(text)
            saveTitle(text)
          }}
          defaultValue={topic?.title ?? offered}
          errors={shown ? (shown.fields?.title ?? (shown.fields ? [] : [shown.message])) : []}
        />
        {similar ? <similar.SimilarTopicsJumpButton id={`${scope}-similar`} found={found} /> : null}
      </div>
      <TextArea
        ref={detailsField}
        scope={scope}
        name="details"
        label={t('Details')}
        hint={t('You can use Markdown.')}
        optional
        rows={2}
        maxLength={2000}
        className="topic-details-input"
        defaultValue={topic?.details}
        onInput={(event) => saveDetails(event.currentTarget.value)}
        errors={shown?.fields?.details}
      />
      {topicId || isChathamHouse ? null : (
        <Checkbox
          ref={anonymousBox}
          scope={scope}
          name="anonymous"
          onChange={(event) => saveAnonymous(event.currentTarget.checked)}
          label={t('Post anonymously')}
          hint={t('No one on the board sees your name, not even moderators.')}
        />
      )}
      <div className="flex flex-wrap gap-3">
        <SendButton busy={busy}>{topicId ? t('Save') : t('Propose')}</SendButton>
        {onCancel ? (
          <Button
            variant="secondary"
            onClick={() => {
              saveFormDraft(emptyValues)
              onCancel()
            }}
          >
            {t('Cancel')}
          </Button>
        ) : null}
      </div>
      {similar ? (
        <similar.SimilarTopics id={`${scope}-similar`} found={found} onVoted={discardDraft} onLeave={onDone} />
      ) : null}
      {topicId || typed.trim() !== '' ? null : <PopularTopicSuggestions onPropose={proposePopular} />}
    </form>
  )
}

/** The error code for a missing title. The form checks this itself, without asking the server. */
const missingTitleCode = 'untitled'

type TopicFormValues = { title: string; details: string; anonymous: boolean }

const emptyValues: TopicFormValues = { title: '', details: '', anonymous: false }

function readTopicForm(form: HTMLFormElement): TopicFormValues {
  const data = new FormData(form)
  const text = (name: string) => String(data.get(name) ?? '').trim()
  return {
    title: text('title').replaceAll('\n', ' '),
    details: text('details'),
    anonymous: data.get('anonymous') !== null,
  }
}

/** Focuses a field, unless the user has moved on to something else. */
function focusField(form: HTMLFormElement, name: string): void {
  const field = form.elements.namedItem(name)
  const here = form.contains(document.activeElement) || document.activeElement === document.body
  if (here && field instanceof HTMLElement) field.focus()
}

function restoreFieldIfEmpty(form: HTMLFormElement, name: string, text: string): void {
  const field = form.elements.namedItem(name)
  if (field instanceof HTMLTextAreaElement && field.value === '') field.value = text
}
