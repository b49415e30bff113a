import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import type { EventStatus } from '#domains/events/rules-status'
import { t } from '#lib/translation/t'

export function DraftOrCanceledBadge({ status }: { status: EventStatus }): ReactNode {
  if (status === 'published') return null
  return status === 'draft' ? <Badge>{t('Draft')}</Badge> : <Badge tone="no">{t('Canceled')}</Badge>
}
