'use client'

import type { ReactNode } from 'react'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import type { BoardEvent } from '#components/board/parts/event-context.tsx'
import { Button } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { DateTile } from '#components/ui/date-and-icon-tiles.tsx'
import { paths } from '#lib/paths'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { useLeftoverTopics } from './carry-over-list.tsx'

/** The next event and, for moderators, how many topics are carried over to it. */
export function NextEventCard({ next }: { next: BoardEvent['next'] }): ReactNode {
  const leftovers = useLeftoverTopics()
  const openDialog = useDialog()
  if (!next && leftovers.length === 0) return null

  const count = leftovers.filter(({ dropped, hidden }) => !dropped && !hidden).length
  return (
    <Card size="small" className="closed-next">
      {next ? (
        <div>
          <DateTile local={new Date(next.date)} />
          <p className="grid grow">
            <span className="fact text-muted">{t('Next event')}</span>
            <a
              href={paths.event(next.slug)}
              dir={directionOf(next.title)}
              className="title-link heading text-lead leading-tight"
            >
              {next.title}
            </a>
            <span className="fact text-muted">{next.when}</span>
          </p>
        </div>
      ) : null}
      {leftovers.length > 0 ? (
        <div>
          <p id="carried-over" className="fact grow">
            {t('{count, plural, one {# topic is} other {# topics are}} carried over', { count })}
          </p>
          <Button
            size="small"
            variant="quiet"
            className="needs-script shrink-0"
            aria-describedby="carried-over"
            onClick={() => openDialog({ kind: 'carry-over' })}
          >
            {t('Change')}
          </Button>
        </div>
      ) : null}
    </Card>
  )
}
