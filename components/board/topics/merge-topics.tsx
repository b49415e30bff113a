'use client'

import { type FormEvent, type ReactNode, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { bidiIsolate, voteCountText } from '#components/board/parts/labels-and-formatting.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { SendButton } from '#components/board/parts/send-button.tsx'
import { Button } from '#components/ui/button.tsx'
import { Field } from '#components/ui/field.tsx'
import type { Id } from '#domains/board/model/state'
import { directionOf, fold } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

const maxTopicsWithoutSearch = 7

export function MergeTopicsDialogContent({ topicId, close }: { topicId: Id; close: () => void }): ReactNode {
  const { run } = useBoardLive()
  const topic = useBoard((state) => state.index.topics.get(topicId))
  const others = useBoard(
    ({ view }) => view.topics.filter(({ id, status, hidden }) => status === 'open' && !hidden && id !== topicId),
    haveSameItems,
  )
  const stacking = useBoard((state) => state.view.settings.stacking)
  const [typed, type] = useState('')
  const [chosen, choose] = useState<Id | null>(null)
  const merging = useBoard(({ pending }) =>
    pending.some(({ command }) => command.type === 'merge-topics' && command.topicId === topicId),
  )
  const sought = fold(typed.trim())
  const found = others.filter(({ title }) => fold(title).includes(sought))
  const into = found.find(({ id }) => id === chosen)

  async function merge(event: FormEvent): Promise<void> {
    event.preventDefault()
    if (!into || merging) return
    const outcome = await run({ type: 'merge-topics', topicId, intoId: into.id }, 'merge')
    if (!outcome.ok) return
    close()
    // The merged topic's card is gone, so focus the card of the topic that it was merged into.
    setTimeout(() => document.getElementById(`topic-${into.id}`)?.focus())
  }

  // The merged topic may leave the board before the server answers. Show nothing then, instead of the error below.
  if (!topic && merging) return null
  if (!topic || topic.merged || others.length === 0)
    return (
      <p>
        {topic?.merged
          ? t('Other topics are merged into this one. Unmerge them first, or merge the other way around.')
          : t('There’s no other topic to merge it with.')}
      </p>
    )
  return (
    <form className="grid gap-4" onSubmit={(event) => void merge(event)}>
      <p>
        {t('“{title}” moves into the topic you choose, with its votes and notes.', { title: bidiIsolate(topic.title) })}{' '}
        {stacking ? '' : `${t('People who voted for both get one vote back.')} `}
        {t('You can unmerge them later.')}
      </p>
      {others.length > maxTopicsWithoutSearch ? (
        <Field scope="merge" name="search" label={t('Search topics')}>
          {(control) => (
            <input
              {...control}
              type="search"
              dir="auto"
              autoComplete="off"
              className="input"
              value={typed}
              onChange={({ target }) => type(target.value)}
            />
          )}
        </Field>
      ) : null}
      <fieldset className="merge-list">
        <legend className="sr-only">{t('Merge into')}</legend>
        {found.map(({ id, title, votes }) => (
          <label key={id}>
            <input type="radio" name="into" value={id} checked={chosen === id} onChange={() => choose(id)} />
            <span dir={directionOf(title)} className="min-w-0 flex-1 wrap-anywhere">
              {title}
            </span>
            {votes === undefined ? null : <span className="fact text-muted">{voteCountText(votes)}</span>}
          </label>
        ))}
        {found.length === 0 ? <p className="text-muted">{t('No matching topics.')}</p> : null}
      </fieldset>
      <RefusalMessage place="merge" />
      <div className="flex flex-wrap gap-3">
        <SendButton busy={merging} aria-disabled={into ? undefined : true}>
          {t('Merge')}
        </SendButton>
        <Button variant="secondary" onClick={close}>
          {t('Cancel')}
        </Button>
      </div>
    </form>
  )
}
