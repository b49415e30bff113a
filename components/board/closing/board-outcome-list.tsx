'use client'

import type { ReactNode } from 'react'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { TextWithLinks } from '#components/board/parts/text-with-links.tsx'
import { OwnerAndDueDateLabel } from '#components/board/topics/action-owner-and-due.tsx'
import { Card } from '#components/ui/card.tsx'
import { tableLabelOf } from '#lib/board/view/single-table-view'
import { takeawaysOf } from '#lib/board/view/takeaways'
import type { LineView } from '#lib/board/view/view'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'

/** Lists the discussed topics, any other topic with takeaways or decisions, and the action items. */
export function BoardOutcomeList(): ReactNode {
  const view = useBoard((state) => state.view)
  const takeaways = new Map(takeawaysOf(view).topics.map(({ topicId, lines }) => [topicId, lines]))
  const topics = view.topics
    .filter(({ id, status, hidden }) => takeaways.has(id) || (status === 'discussed' && !hidden))
    .toSorted((a, b) => (a.discussedOrder ?? Number.MAX_SAFE_INTEGER) - (b.discussedOrder ?? Number.MAX_SAFE_INTEGER))
  const actions = view.lines.filter(({ kind, hidden }) => kind === 'action' && !hidden)
  if (topics.length === 0 && actions.length === 0) return null
  return (
    <Card as="section" tone="remember" size="roomy" aria-labelledby="outcomes-title">
      <h2 id="outcomes-title" className="text-title">
        {t('From the discussion')}
      </h2>
      <ul className="outcomes">
        {topics.map(({ id, title, table }) => (
          <OutcomeGroup
            key={id}
            title={title}
            table={table ? tableLabelOf(view, table) : ''}
            lines={takeaways.get(id)}
          />
        ))}
        {actions.length > 0 ? <OutcomeGroup title={t('Actions')} lines={actions} /> : null}
      </ul>
    </Card>
  )
}

type OutcomeGroupProps = { title: string; table?: string; lines: readonly LineView[] | undefined }

function OutcomeGroup({ title, table, lines }: OutcomeGroupProps): ReactNode {
  return (
    <li className="wrap-anywhere">
      <p dir={directionOf(title)} className="font-semibold">
        {title}
      </p>
      {table ? <p className="fact">{table}</p> : null}
      {lines ? (
        <ul className="mt-1 grid list-disc gap-1 ps-5">
          {lines.map((line) => (
            <li key={line.id}>
              {line.kind === 'decision' ? <b className="font-semibold">{t('Decision:')} </b> : null}
              <bdi>
                <TextWithLinks text={line.text} />
              </bdi>{' '}
              <OwnerAndDueDateLabel line={line} />
            </li>
          ))}
        </ul>
      ) : null}
    </li>
  )
}
