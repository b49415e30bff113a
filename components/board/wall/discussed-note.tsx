'use client'

import type { ReactNode } from 'react'
import { colorSeedOf } from '#components/ui/pale-color.ts'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { isVisibleTakeaway } from '#domains/board/view/takeaways'
import type { LineView, TopicView } from '#domains/board/view/view'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { useIsOnline } from './how-to-join.tsx'

type Props = {
  topic: TopicView
  /** The board's notes, as far as this wall may read them. */
  lines: readonly LineView[]
  /** Whether to ask for a takeaway if there is none. */
  asks: boolean
  as: 'div' | 'li'
}

/** A discussed topic's sticky note, with its first takeaway or the question for one. */
export function DiscussedNote({ topic, lines, asks, as }: Props): ReactNode {
  const takeaway = lines.find((line) => line.topicId === topic.id && isVisibleTakeaway(line))
  return (
    <StickyNote as={as} seed={colorSeedOf(topic)} className="wall-discussed">
      <p dir={directionOf(topic.title)} className="heading text-wrap">
        {topic.title}
      </p>
      {takeaway ? (
        <p dir={directionOf(takeaway.text)} className="wall-answer">
          {takeaway.text}
        </p>
      ) : null}
      {asks && !takeaway ? <Question /> : null}
    </StickyNote>
  )
}

function Question(): ReactNode {
  const isOnline = useIsOnline()
  return (
    <>
      <p className="wall-remember heading heading-tight">{t('What should we remember?')}</p>
      <p className="wall-remember-hint">
        {isOnline ? t('One sentence, on the board') : t('One sentence, on your phone')}
      </p>
    </>
  )
}
