import type { ReactNode } from 'react'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { t } from '#lib/translation/t'
import { directionOf } from '#lib/unicode'

/** A topic to display. `votes` is missing while votes are secret. `mine` is true if the viewer voted for it. */
export type DisplayedTopic = { id: string; title: string; votes?: number; mine: boolean }

type Props = { topics: readonly DisplayedTopic[]; waiting: readonly { id: string; title: string }[] }

/** Shows topics without authors, as a board's public view does. `waiting` are topics left from earlier events. */
export function TopicStickyNotes({ topics, waiting }: Props): ReactNode {
  return (
    <ol className="topic-notes">
      {topics.map(({ id, title, votes, mine }) => (
        <StickyNote key={id} as="li" seed={id}>
          <p dir={directionOf(title)}>{title}</p>
          {votes ? (
            <p>
              <b aria-hidden="true">{votes}</b>
              <CountDots
                filled={votes}
                own={mine ? 1 : 0}
                label={
                  mine
                    ? t('{count, plural, one {# vote} other {# votes}}, one is yours', { count: votes })
                    : t('{count, plural, one {# vote} other {# votes}}', { count: votes })
                }
              />
            </p>
          ) : null}
        </StickyNote>
      ))}
      {waiting.map(({ id, title }) => (
        <li key={id} className="topic-waiting">
          <p dir={directionOf(title)}>{title}</p>
          <p className="text-fine text-muted">{t('From an earlier event')}</p>
        </li>
      ))}
    </ol>
  )
}
