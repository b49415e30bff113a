import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { t } from '#lib/translation/t'

/** The notice for editors who can't save because the notes are shared or published. */
export function OrganizersOnlyNotice({ isShared }: { isShared: boolean }): ReactNode {
  return (
    <Notice title={isShared ? t('These notes are shared by link.') : t('These notes are published.')}>
      {t('Only an organizer can change them now.')}
    </Notice>
  )
}
