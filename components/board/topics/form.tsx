'use client'

import { type FormEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { hasSameJson } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { isSavedOrKept, type Refusal } from '#components/board/live/command-outbox.ts'
import type { CommandDraft } from '#components/board/live/live-board.ts'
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

/** Proposes a topic, or edits one. Drafts survive a reload. */
export function TopicForm({ scope, topicId, onlyTitle = false, idea = '', onWriting, close }: Props): ReactNode {
  const { run, store, practice, joinOnTyping } = useBoardLive()
  const [first] = useState(() => ({ ...emptyTopicDraft, title: idea, ...store.get().index.topics.get(topicId ?? '') }))
  const { draft, isBegun, fields, read, fill, saveTyped } = useTopicDraft(first, !topicId)
  const [offersPopular, offerPopular] = useState(false)
  const unanswered = useRef<CommandDraft | null>(null)

  // Not translated: a key.
  const place = topicId ? `edit ${topicId}` : `propose ${scope}`
  const busy = useIsCommandPending(place)
  const errors = errorsOf(
    draft,
    useBoard(({ refusals }) => refusals[place]),
  )
  useEffect(() => () => store.clearRefusal(place), [store, place])

  const isWriting = busy || isBegun
  useEffect(() => onWriting?.(isWriting), [isWriting, onWriting])

  async function send(typed: TopicDraft): Promise<void> {
    // A second press finds the field empty, or still with the text that is on its way.
    const command = topicCommandOf(typed, topicId, onlyTitle)
    if ((busy && !typed.title.trim()) || hasSameJson(command, unanswered.current)) return

    const problem = problemOf(typed)
    if (problem) {
      store.refuse(place, { code: 'invalid', message: problem.message, fields: { [problem.field]: [problem.message] } })
      return fields[problem.field].current?.focus()
    }

    // A visitor's text stays in the field while they are asked for their name.
    const clearsAtOnce = !topicId && store.get().me !== null
    const sent = run(command, place)
    unanswered.current = command
    offerPopular(false)
    fill(clearsAtOnce ? emptyTopicDraft : typed)

    const outcome = await sent
    unanswered.current = null
    if (isSavedOrKept(outcome)) return clearsAtOnce ? close?.() : discard()

    if (!fields.title.current) store.moveRefusalToBoard(place)
    // Put the text back, unless something new has been typed already.
    if (read().title === '') fill(typed)
  }

  function discard(): void {
    fill(emptyTopicDraft)
    offerPopular(false)
    close?.()
  }

  function startOver(): void {
    fields.title.current?.focus()
    discard()
  }

  function handleInput(): void {
    saveTyped()
    store.clearRefusal(place)
    if (!topicId) joinOnTyping()
  }

  function handleSubmit(event: FormEvent): void {
    event.preventDefault()
    void send(read())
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
            ref={fields.title}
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
            ref={fields.details}
            scope={scope}
            defaultValue={first.details}
            errors={errors.details}
            isFolded={scope === 'page' && !draft.details}
          />
          {topicId ? null : <AnonymousCheckbox ref={fields.anonymous} scope={scope} isChecked={draft.anonymous} />}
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
          {offersPopular && draft.title.trim() === '' ? (
            <PopularTopicSuggestions onPropose={(title) => void send({ ...read(), title })} />
          ) : null}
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

function topicCommandOf(draft: TopicDraft, topicId: Id | undefined, onlyTitle: boolean): CommandDraft {
  const text = { title: draft.title.trim().replaceAll('\n', ' '), details: draft.details.trim() }
  if (topicId) return { type: 'edit-topic', topicId, ...text, ...(onlyTitle && { onlyTitle }) }

  return { type: 'propose', ...text, ...(draft.anonymous && { anonymous: true as const }) }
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
