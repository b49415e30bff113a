import type { CSSProperties, ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import type { EventView } from '#domains/events/view'
import { directionOf } from '#lib/text/unicode'
import { CoverTint, EventCover } from './event-cover.tsx'

/** Longer titles get a smaller font, so that more of the page fits above the fold. */
const longTitleLength = 44

type Props = {
  event: EventView
  /**
   * How much room the top leaves on a phone. `compact` puts the cover beside the title. `answer-first` also makes both
   * smaller, and moves `people` below the children.
   */
  layout: 'roomy' | 'compact' | 'answer-first'
  kicker: ReactNode
  belowTitle?: ReactNode
  facts: ReactNode
  people: ReactNode
  children: ReactNode
  aside: ReactNode
}

/** On wide screens, the cover, `people` and `aside` form a side column. Phones show the parts in the props' order. */
export function EventPageLayout(props: Props): ReactNode {
  const { event, layout, kicker, belowTitle, facts, people, children, aside } = props
  const { cover, title, status } = event
  // The cover's box takes the uploaded picture's aspect ratio, within limits, so that common ratios fill it exactly.
  const ratio = cover ? Math.min(2.5, Math.max(2 / 3, cover.width / cover.height)) : 1
  // On phones, a square or tall cover goes beside the title. Above the title, it would be tiny, with gaps around it.
  const beside = layout !== 'roomy' || (cover !== null && ratio < 1.3)
  return (
    <div
      className={cx('poster', beside && 'poster-compact', layout === 'answer-first' && 'poster-answer-first')}
      style={{ '--ratio': ratio.toFixed(3) } as CSSProperties}
    >
      <CoverTint event={event} />
      <EventCover
        event={event}
        shape="square"
        className={cx('poster-cover', cover && 'poster-upload', status === 'cancelled' && 'grayscale')}
      />
      <header className="poster-title">
        {kicker}
        <h1
          dir={directionOf(title)}
          className={cx('heading-tight wrap-anywhere', title.length > longTitleLength && 'poster-long')}
        >
          {title}
        </h1>
        {belowTitle}
      </header>
      <div className="poster-facts">{facts}</div>
      {people}
      <div className="poster-body [&>section:not(.card)]:mt-5">{children}</div>
      {aside ? <div className="poster-aside">{aside}</div> : null}
    </div>
  )
}
