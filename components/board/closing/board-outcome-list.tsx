'use client'

import type { ReactNode } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { noteKindLabels, ownerAndDueText } from '#components/board/live/labels-and-formatting.ts'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { Card } from '#components/ui/card.tsx'
import { cx } from '#components/ui/cx.ts'
import { takeawaysOf } from '#domains/board/view/takeaways'
import type { LineView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

/** The takeaways and decisions from the discussion, and then the actions. */
export function BoardOutcomeList(): ReactNode {
  const lines = useBoard(
    ({ view }) => [
      ...takeawaysOf(view).topics.flatMap((topic) => topic.lines),
      ...view.lines.filter(({ kind, hidden }) => kind === 'action' && !hidden),
    ],
    haveSameItems,
  )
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

function OutcomeLine({ line: { kind, text, topicId, ownerId, due } }: { line: LineView }): ReactNode {
  const about = useBoard(({ index }) =>
    kind === 'action' ? ownerAndDueText(index.people.get(ownerId ?? '')?.name, due) : index.topics.get(topicId)?.title,
  )
  return (
    <li>
      <p className={cx('fact', kind !== 'action' && 'truncate')}>
        <b className="font-semibold">{noteKindLabels()[kind]}</b>
        {about ? (
          <span className="text-muted">
            {' '}
            · <bdi>{about}</bdi>
          </span>
        ) : null}
      </p>
      <p dir={directionOf(text)}>
        <TextWithLinks text={text} />
      </p>
    </li>
  )
}
