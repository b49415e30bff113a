import type { Root } from 'hast'
import type { ReactNode } from 'react'
import { topicMinutesText } from '#components/ui/topic-minutes.ts'
import { notesOutlineOf } from '#domains/notes/topics/view-outline'
import { directionOf } from '#lib/text/unicode'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'

/** The topics of notes as their table of contents, each with a bar for its minutes. Needs the headings' ids. */
export function NotesContents({ tree }: { tree: Root }): ReactNode {
  const topics = notesOutlineOf(tree).flatMap(({ topic }) => topic ?? [])
  if (topics.length === 0) return null

  const longest = Math.max(1, ...topics.map(({ facts }) => facts.time?.minutes ?? 0))

  return (
    <nav aria-label={t('Topics')} className="notes-contents">
      <ol>
        {topics.map(({ title, heading: { properties }, facts: { time } }) => (
          <li key={String(properties.id)}>
            <a href={`#${properties.id}`} className="title-link">
              <span dir={directionOf(title)}>{title}</span>
              {time ? (
                <>
                  <span className="fact text-muted">{topicMinutesText(time.minutes * minuteMs)}</span>
                  <i style={{ width: `${Math.round((time.minutes / longest) * 100)}%` }} />
                </>
              ) : null}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  )
}
