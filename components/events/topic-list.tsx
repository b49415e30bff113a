import type { ReactNode } from 'react'
import { Pips } from '#components/ui/pips.tsx'
import { counted } from '#lib/wording'

export type TopicLine = { id: string; title: string; votes?: number; mine: boolean }

/** Topics with a dot for each vote. The viewer’s own votes have the accent color. Secret votes are left out. */
export function TopicList({ topics }: { topics: readonly TopicLine[] }): ReactNode {
  return (
    <ol className="border-line border-t">
      {topics.map((topic) => (
        <li key={topic.id} className="flex items-center gap-4 border-line border-b py-4">
          {topic.votes === undefined ? null : (
            <span className="heading w-8 shrink-0 text-lead">
              {topic.votes}
              <span className="sr-only"> {topic.votes === 1 ? 'vote' : 'votes'}: </span>
            </span>
          )}
          <span dir="auto" className="min-w-0 flex-1 text-lead wrap-anywhere">
            {topic.title}
          </span>
          {topic.votes ? (
            <Pips
              filled={topic.votes}
              own={topic.mine ? 1 : 0}
              label={`${counted(topic.votes, 'vote')}${topic.mine ? ', one is yours' : ''}`}
            />
          ) : null}
        </li>
      ))}
    </ol>
  )
}
