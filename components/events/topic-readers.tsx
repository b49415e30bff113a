'use client'

import type { ReactNode } from 'react'
import { useIsMembersOnly } from '#components/ui/site-access.tsx'
import { t } from '#lib/translation/t'

/** Who can read the topic that someone is typing. A board's privacy settings don't change that. */
export function TopicReaders(): ReactNode {
  return useIsMembersOnly() ? t('All members can read it.') : t('Anyone on the web can read it.')
}
