'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { noteKindLabels } from '#components/board/parts/labels-and-formatting.ts'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { OwnerAndDueDateLabel } from '#components/board/topics/action-owner-and-due.tsx'
import { isOwnLine } from '#components/board/topics/own-line.ts'
import { NoteMoreButton } from '#components/board/topics/topic-note-list.tsx'
import { Card } from '#components/ui/card.tsx'
import type { Id } from '#domains/board/model/state'
import { takeawaysOf } from '#domains/board/view/takeaways'
import type { BoardView, LineView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { ownAnswersOf } from './own-sentences.tsx'
import { othersAnswerOf } from './question-pile.tsx'

/** `frontId` is the question on top of the viewer's pile. */
type Props = { frontId: Id | undefined; mayWrite: boolean }

/** The takeaways and decisions from the discussion, and then the actions, without what the closing round shows. */
export function BoardOutcomeList({ frontId, mayWrite }: Props): ReactNode {
  const lines = useBoard((state) => {
    const ownSentences = mayWrite ? ownAnswersOf(state) : []
    const onTable = frontId ? [othersAnswerOf(state, frontId)] : ownSentences
    return outcomesOf(state.view).filter(({ id }) => !onTable.some((line) => line?.id === id))
  }, haveSameItems)
  if (lines.length === 0) return null

  return (
    <Card as="section" tone="remember" size="small" aria-label={t('From the discussion')}>
      <ul className="outcomes">
        {lines.map((line) => (
          <OutcomeLine key={line.id} line={line} />
        ))}
      </ul>
    </Card>
  )
}

function outcomesOf(view: BoardView): LineView[] {
  const actions = view.lines.filter(({ kind, hidden }) => kind === 'action' && !hidden)
  return [...takeawaysOf(view).topics.flatMap((topic) => topic.lines), ...actions]
}

function OutcomeLine({ line }: { line: LineView }): ReactNode {
  const { kind, text, topicId } = line
  const topic = useBoard(({ index }) => index.topics.get(topicId))
  const isOwn = useBoard((state) => isOwnLine(state, line))
  const about = topic?.hidden ? null : topic?.title
  return (
    <li>
      <p className="fact truncate">
        <b className="font-semibold">{noteKindLabels()[kind]}</b>
        {about ? (
          <span className="text-muted">
            {' '}
            · <bdi>{about}</bdi>
          </span>
        ) : null}
      </p>
      <div className="flex items-center justify-between">
        <p dir={directionOf(text)} className="min-w-0 flex-1">
          <TextWithLinks text={text} /> {kind === 'action' ? <OwnerAndDueDateLabel line={line} /> : null}
        </p>
        {/* So that its writer can still give it an owner. */}
        {kind === 'action' && isOwn ? <NoteMoreButton line={line} /> : null}
      </div>
    </li>
  )
}
