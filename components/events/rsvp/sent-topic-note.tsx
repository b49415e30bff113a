import type { ReactNode } from 'react'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import type { SentTopicView } from '#domains/board/queries-sent-topic'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

type Props = SentTopicView & { awaitsApproval: boolean }

/** The topic that this browser has just sent. */
export function SentTopicNote({ title, isOnBoard, awaitsApproval }: Props): ReactNode {
  return (
    <StickyNote seed={title} className="grid gap-1">
      <p className="text-fine text-muted">
        {isOnBoard ? t('Your topic is on the board.') : notOnBoardText(awaitsApproval)}
      </p>
      <p dir={directionOf(title)} className="heading text-lead wrap-anywhere">
        {title}
      </p>
    </StickyNote>
  )
}

function notOnBoardText(awaitsApproval: boolean): string {
  return awaitsApproval
    ? t('Your topic goes on the board once you’re approved.')
    : t('What you proposed is saved, but isn’t on the board yet.')
}
