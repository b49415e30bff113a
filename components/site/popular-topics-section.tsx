import type { ReactNode } from 'react'
import { Section } from '#components/layout/page.tsx'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

const maxTopics = 8

/** What the community talks about, for a home page without an event. Phones show four topics. */
export function PopularTopicsSection({ topics }: { topics: readonly string[] }): ReactNode {
  if (topics.length === 0) return null

  return (
    <Section title={t('Popular topics')}>
      <ul className="topic-notes topic-notes-in-fours">
        {topics.slice(0, maxTopics).map((topic, index) => (
          <StickyNote
            key={topic}
            as="li"
            seed={colorSeedOf({ position: index + 1 })}
            className="min-h-0 max-sm:nth-[n+5]:hidden sm:min-h-23"
          >
            <div>
              <p dir={directionOf(topic)}>{topic}</p>
            </div>
          </StickyNote>
        ))}
      </ul>
    </Section>
  )
}
