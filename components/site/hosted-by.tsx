import type { ReactNode } from 'react'
import { CommunityLogo } from '#components/ui/community-logo.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { SiteView } from '#lib/site/view'
import { cx } from '../ui/cx.ts'

/** Who is behind an event: the names from the site’s settings, or else the community. */
export function HostedBy({ site, className }: { site: SiteView; className?: string }): ReactNode {
  return (
    <p className={cx('flex items-center gap-3 text-muted', className)}>
      <CommunityLogo url={site.logoVersion === null ? null : paths.logo(site.logoVersion)} className="h-7" />
      <span className="min-w-0 wrap-anywhere">
        Hosted by{' '}
        <TextLink href={paths.about()}>
          <bdi>{site.hosts || site.name}</bdi>
        </TextLink>
      </span>
    </p>
  )
}
