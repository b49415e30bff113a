'use client'

import { type FormEvent, type ReactNode, useEffect, useId, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import type { Refusal } from '#components/board/live/command-outbox.ts'
import { useIsCommandPending } from '#components/board/parts/command-button.tsx'
import { GrowingField } from '#components/board/parts/growing-field.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { tooLongText } from '#components/board/parts/too-long.ts'
import { isModerator, isOnBoard, needsSeat } from '#components/board/seat/people.ts'
import { TopicReaders } from '#components/events/topic-readers.tsx'
import { Button } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { Field } from '#components/ui/field.tsx'
import type { Id } from '#domains/board/model/state'
import { TEXT_LIMITS } from '#domains/board/model/text-limits'
import { t } from '#lib/translation/t'
import { PopularTopicSuggestions } from './popular-topic-suggestions.tsx'
import { AnonymousCheckbox, TopicDetailsField } from './topic-option-fields.tsx'
import { useSimilarTopics } from './use-similar-topics.ts'
import { emptyTopicDraft, type TopicDraft, useTopicDraft } from './use-topic-draft.ts'

type Props = {
  /** `page` is the field above the topics. It also keeps the ids unique. */
  scope: 'page' | 'dialog'
  topicId?: Id
  /** The topic keeps its details. */
  onlyTitle?: boolean
  /** The prefilled title, when the user came through a link in the library. */
  idea?: string
  /** Called with whether a topic was begun and isn't saved yet. Must be stable. */
  onWriting?: (isWriting: boolean) => void
  close?: () => void
}

/** Edits a topic, as long as it is on the board. */
export function EditTopicForm(props: Pick<Props, 'onlyTitle' | 'close'> & { topicId: Id }): ReactNode {
  const isOnTheBoard = useBoard(({ index }) => index.topics.has(props.topicId))
  return isOnTheBoard ? <TopicForm scope="dialog" {...props} /> : <p>{t('This is no longer on the board.')}</p>
}

/** Proposes a topic, or edits one. */
export function TopicForm({ scope, topicId, onlyTitle = false, idea = '', onWriting, close }: Props): ReactNode {
  const { store, practice, joinOnTyping } = useBoardLive()
  const [first] = useState(() => {
    const { title = idea, details = '' } = store.get().index.topics.get(topicId ?? '') ?? {}
    return { ...emptyTopicDraft, title, details }
  })
  const { draft, isBegun, place, textField, inputs, read, fill } = useTopicDraft(first, { topicId, onlyTitle })
  const [offersPopular, offerPopular] = useState(false)

  const busy = useIsCommandPending(place)
  const errors = errorsOf(
    draft,
    useBoard(({ refusals }) => refusals[place]),
  )
  useEffect(() => () => store.clearRefusal(place), [store, place])

  const isWriting = busy || isBegun
  useEffect(() => onWriting?.(isWriting), [isWriting, onWriting])

  function send(): void {
    const typed = read()
    // A second press finds the field empty.
    if (busy && !typed.title.trim()) return

    const problem = problemOf(typed)
    if (problem) {
      store.refuse(place, { code: 'invalid', message: problem.message, fields: { [problem.field]: [problem.message] } })
      inputs[problem.field].current?.focus()
      return
    }

    offerPopular(false)
    // An idea that came with the page is proposed as it is.
    if (!topicId) textField.keepPrefilled()
    textField.send({ onSent: close, onSaved: closeAfterJoining })
  }

  /** A visitor's topic is sent only after they join, so their dialog is still open then. */
  function closeAfterJoining(): void {
    if (inputs.title.current?.value === '') close?.()
  }

  function proposePopular(title: string): void {
    fill({ ...read(), title })
    textField.write()
    send()
  }

  function discard(): void {
    textField.discard()
    offerPopular(false)
    close?.()
  }

  function startOver(): void {
    inputs.title.current?.focus()
    discard()
  }

  function handleInput(): void {
    textField.write()
    if (!topicId) joinOnTyping()
  }

  function handleSubmit(event: FormEvent): void {
    event.preventDefault()
    send()
  }

  // Above the topics, the line waits for the first letter: a phone's first screen has no room for it.
  const showsReaders = !practice && (scope === 'dialog' || isBegun)
  const readersId = useId()

  const isMainButton =
    !useBoard((state) => isModerator(state) || !isOnBoard(state) || needsSeat(state)) || scope === 'dialog'
  const sendButton = (
    <SendButton busy={busy} variant={isMainButton ? 'primary' : 'secondary'}>
      {topicId ? t('Save') : t('Propose')}
    </SendButton>
  )
  return (
    <form
      className={`topic-form topic-form-${scope} needs-script`}
      noValidate
      onInput={handleInput}
      onSubmit={handleSubmit}
    >
      <Field
        scope={scope}
        name="title"
        label={onlyTitle ? t('Title') : t('What should we talk about?')}
        errors={errors.title}
      >
        {(control) => (
          <GrowingField
            {...control}
            aria-describedby={cx(control['aria-describedby'], !practice && readersId) || undefined}
            ref={inputs.title}
            text={draft.title}
            defaultValue={first.title}
            placeholder={t('A question, or a problem')}
            data-key={scope === 'page' ? 'propose' : undefined}
            onFocus={() => offerPopular(true)}
            onClick={() => offerPopular(true)}
          />
        )}
      </Field>
      {scope === 'page' ? sendButton : null}
      {onlyTitle ? null : (
        <div className="topic-options">
          <TopicDetailsField
            ref={inputs.details}
            scope={scope}
            defaultValue={first.details}
            errors={errors.details}
            isFolded={scope === 'page' && !draft.details}
          />
          {topicId ? null : <AnonymousCheckbox ref={inputs.anonymous} scope={scope} isChecked={draft.anonymous} />}
        </div>
      )}
      <p id={readersId} hidden={!showsReaders} className="readers-hint col-span-full">
        <TopicReaders />
      </p>
      {scope === 'dialog' ? (
        <div className="flex flex-wrap gap-3">
          {sendButton}
          <Button variant="secondary" onClick={discard}>
            {t('Cancel')}
          </Button>
        </div>
      ) : null}
      {topicId ? null : (
        // Safari doesn't focus a pressed button. Without `tabIndex`, the focus would leave the form, which hides this.
        <div className="topic-suggestions" tabIndex={-1}>
          <SimilarToTyped typed={draft.title} onVoted={startOver} onLeave={close} />
          {offersPopular && draft.title.trim() === '' ? <PopularTopicSuggestions onPropose={proposePopular} /> : null}
        </div>
      )}
    </form>
  )
}

type SimilarProps = { typed: string; onVoted: () => void; onLeave: (() => void) | undefined }

function SimilarToTyped({ typed, ...callbacks }: SimilarProps): ReactNode {
  const found = useSimilarTopics(typed)
  return found.components ? <found.components.SimilarTopics found={found} {...callbacks} /> : null
}

type TextField = 'title' | 'details'

/** Why the topic can't be sent, as far as the form can tell. */
function problemOf(draft: TopicDraft): { field: TextField; message: string } | null {
  if (!draft.title.trim()) return { field: 'title', message: t('Enter a topic first.') }

  for (const field of ['title', 'details'] as const) {
    const message = tooLongText(draft[field], TEXT_LIMITS[field])
    if (message) return { field, message }
  }
  return null
}

/** A text that is too long is named as soon as it is pasted. A refusal that names no field is shown at the title. */
function errorsOf(draft: TopicDraft, refusal: Refusal | undefined): Record<TextField, string[]> {
  const refused = refusal && (refusal.fields ?? { title: [refusal.message] })
  const errorsAt = (field: TextField) => {
    const tooLong = tooLongText(draft[field], TEXT_LIMITS[field])
    return tooLong ? [tooLong] : (refused?.[field] ?? [])
  }
  return { title: errorsAt('title'), details: errorsAt('details') }
}
