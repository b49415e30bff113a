import type { ReactNode } from 'react'
import { CurrentSiteShell } from '#app/current-site-shell.tsx'
import { notFoundPage } from '#app/guard'
import { t } from '#lib/translation/t'

export function missingBoardPage(): ReactNode {
  return <CurrentSiteShell>{notFoundPage(t('We can’t find that board. Its event may have moved.'))}</CurrentSiteShell>
}
