'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { OwnerAndDueDateLabel } from '#components/board/topics/action-owner-and-due.tsx'
import { Card } from '#components/ui/card.tsx'
import { takeawaysOf } from '#lib/board/view/takeaways'
import type { LineView } from '#lib/board/view/view'

export function BoardOutcomeList(): ReactNode {
  const lines = useBoard(({ view }) => view.lines)
  const { topics } = takeawaysOf({ lines, topics: useBoard(({ view }) => view.topics) })
  const actions = lines.filter(({ kind, hidden }) => kind === 'action' && !hidden)
  if (topics.length === 0 && actions.length === 0) return null
  return (
    <Card as="section" tone="remember" size="roomy" aria-labelledby="outcomes-title">
      <h2 id="outcomes-title" className="text-title">
        From the discussion
      </h2>
      <div className="outcomes">
        {topics.map(({ topicId, title, lines }) => (
          <OutcomeGroup key={topicId} title={title} lines={lines} />
        ))}
        {actions.length > 0 ? <OutcomeGroup title="Actions" lines={actions} /> : null}
      </div>
    </Card>
  )
}

function OutcomeGroup({ title, lines }: { title: string; lines: readonly LineView[] }): ReactNode {
  return (
    <dl className="wrap-anywhere">
      <dt dir="auto" className="font-semibold">
        {title}
      </dt>
      <dd>
        <ul className="mt-1 grid list-disc gap-1 ps-5">
          {lines.map((line) => (
            <li key={line.id}>
              {line.kind === 'decision' ? <b className="font-semibold">Decision: </b> : null}
              <bdi>
                <TextWithLinks text={line.text} />
              </bdi>{' '}
              <OwnerAndDueDateLabel line={line} />
            </li>
          ))}
        </ul>
      </dd>
    </dl>
  )
}
