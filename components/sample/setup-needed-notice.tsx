import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { SiteStage } from '#lib/site/view'
import { t } from '#lib/translation/t'

export function SetupNeededNotice({ stage }: { stage: SiteStage }): ReactNode {
  if (stage !== 'empty') return null
  return (
    <p className="mb-6 rounded-field bg-rim-soft px-3 py-2.5 text-center max-sm:text-fine">
      This site is new. Are you its organizer? <TextLink href={paths.welcome()}>{t('Set it up')}</TextLink>
    </p>
  )
}
