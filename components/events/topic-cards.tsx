import type { ReactNode } from 'react'
import type { TopicLine } from '#components/events/topic-list.tsx'
import { Card } from '#components/ui/card.tsx'
import { Pips } from '#components/ui/pips.tsx'
import { counted } from '#lib/wording'

export function TopicCards({ topics }: { topics: readonly TopicLine[] }): ReactNode {
  return (
    <ul className="grid gap-5 sm:grid-cols-2 lg:grid-cols-3">
      {topics.map((topic) => (
        <Card key={topic.id} as="li" className="grid content-start gap-4">
          {topic.votes === undefined ? null : (
            <p className="flex items-center gap-3">
              <span className="heading text-title" aria-hidden="true">
                {topic.votes}
              </span>
              <Pips filled={topic.votes} own={topic.mine ? 1 : 0} label={counted(topic.votes, 'vote')} />
            </p>
          )}
          <h3 dir="auto" className="text-lead wrap-anywhere">
            {topic.title}
          </h3>
        </Card>
      ))}
    </ul>
  )
}
