import type { ReactNode } from 'react'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { SiteStage } from '#lib/site/view'
import { cx } from '../ui/cx.ts'

/** Says that the site is no one’s community yet. `local` is true in local mode, on the site’s own machine. */
export function StartNotice({
  stage,
  local,
  className,
}: {
  stage: SiteStage
  local: boolean
  className?: string
}): ReactNode {
  const isSample = stage === 'sample' && local
  if (!isSample && stage !== 'empty') return null
  return (
    <p className={cx('bg-rim-soft px-3 py-2.5 text-center max-sm:text-fine', className)}>
      {isSample ? 'This is a sample community.' : 'This site is new. Are you its organizer?'}{' '}
      <TextLink href={paths.welcome()}>{isSample ? 'Start your own community' : 'Set it up'}</TextLink>
    </p>
  )
}
