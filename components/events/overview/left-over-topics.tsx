'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import type { FormState, FormValues } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { ignoreSecondClick } from '#components/ui/second-click.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { LeftOverTopic } from '#domains/board/queries-carry-over'
import { earlierTopicKey } from '#domains/board/rules/carry-over'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { formatLocalMonthAndDay } from '#lib/time/local-format'
import { t, tIn } from '#lib/translation/t'
import { OverviewList } from './overview-list.tsx'

/** `sent` has the last values that were accepted for each topic, by its id. */
export type LeftOverState = FormState & { sent?: Record<string, FormValues> }

type Props = {
  event: { id: string; slug: string }
  topics: readonly LeftOverTopic[]
  change: (before: LeftOverState, form: FormData) => Promise<LeftOverState>
}

/** The topics of earlier events that this one is offered, each with Bring it up and Drop. */
export function LeftOverTopics({ event, topics, change }: Props): ReactNode {
  const { state, submit } = useForm(change)
  const title = t('{count, plural, one {# topic left over} other {# topics left over}}', { count: topics.length })

  // Without JavaScript, only the answer knows a dropped topic. It comes first, so that its Undo isn't folded away.
  const dropped = Object.values(state.sent ?? {})
    .filter(({ action, fromTopicId }) => action === 'drop' && !topics.some(({ topicId }) => topicId === fromTopicId))
    .flatMap(({ topic }): LeftOverTopic[] => (topic ? [JSON.parse(topic)] : []))

  return (
    <OverviewList title={title} items={[...dropped, ...topics]} keyOf={earlierTopicKey}>
      {(topic) => <LeftOverForm {...{ topic, event, state, submit }} />}
    </OverviewList>
  )
}

type FormProps = Pick<Props, 'event'> & { topic: LeftOverTopic; state: LeftOverState; submit: (form: FormData) => void }

function LeftOverForm({ topic, event, state, submit }: FormProps): ReactNode {
  const { boardId, topicId, title } = topic
  const failure = state.values.fromTopicId === topicId ? state.failure : null
  const done = state.sent?.[topicId]?.action
  const isDropped = done === 'drop'
  const dropLabel = isDropped ? t('Undo') : tIn('verb', 'Drop')

  // The pressed button is gone, and would take the focus with it.
  const status = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    if (done === 'bring' && document.activeElement === document.body) status.current?.focus({ preventScroll: true })
  }, [done])

  return (
    <form action={submit} className="left-over">
      <FormErrors failure={failure} />
      <input type="hidden" name="id" value={event.id} />
      <input type="hidden" name="fromBoardId" value={boardId} />
      <input type="hidden" name="fromTopicId" value={topicId} />
      <input type="hidden" name="topic" value={JSON.stringify(topic)} />
      <div className="min-w-0 flex-1 basis-36 wrap-anywhere">
        <p dir={directionOf(title)}>{isDropped ? <s className="text-muted">{title}</s> : title}</p>
        <p ref={status} tabIndex={-1} aria-live="polite" className="text-fine text-muted outline-none">
          {statusTextOf(topic, done)}
        </p>
      </div>
      {done === 'bring' ? null : (
        <div className="ms-auto flex gap-1">
          {isDropped ? null : <BringButton topic={topic} slug={event.slug} />}
          <SubmitButton
            name="action"
            value={isDropped ? 'undo' : 'drop'}
            variant="quiet"
            size="small"
            aria-label={`${dropLabel}: ${title}`}
            onClick={ignoreSecondClick}
          >
            {dropLabel}
          </SubmitButton>
        </div>
      )}
    </form>
  )
}

function BringButton({ topic: { title, revealsAuthor }, slug }: { topic: LeftOverTopic; slug: string }): ReactNode {
  const label = revealsAuthor ? t('Open the board') : t('Bring it up')
  const shared = { variant: 'secondary', size: 'small', 'aria-label': `${label}: ${title}`, children: label } as const

  if (revealsAuthor) return <ButtonLink href={paths.board(slug)} {...shared} />
  return <SubmitButton name="action" value="bring" onClick={ignoreSecondClick} {...shared} />
}

function statusTextOf({ votes, date, revealsAuthor }: LeftOverTopic, done: string | undefined): string {
  if (done === 'bring') return t('Added to the board')
  if (done === 'drop') return t('Dropped')
  if (revealsAuthor) return t('Your anonymous topic. Bring it back on the board, so that it stays anonymous.')

  const day = formatLocalMonthAndDay(new Date(date))
  return votes > 0 ? `${t('{count, plural, one {# vote} other {# votes}}', { count: votes })} · ${day}` : day
}
