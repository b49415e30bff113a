import type { ReactNode } from 'react'
import { StickyNote } from '#components/ui/sticky-note.tsx'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'

/** The topic that this browser has just sent. */
export function SentTopicNote({ title, awaitsApproval }: { title: string; awaitsApproval: boolean }): ReactNode {
  return (
    <StickyNote seed={title} className="grid gap-1">
      <p className="text-fine text-muted">
        {awaitsApproval ? t('Your topic goes on the board once you’re approved.') : t('Your topic is on the board.')}
      </p>
      <p dir={directionOf(title)} className="heading text-lead wrap-anywhere">
        {title}
      </p>
    </StickyNote>
  )
}
