import type { ReactNode } from 'react'
import { Avatars } from '#components/ui/avatar.tsx'
import { CommunityLogo } from '#components/ui/community-logo.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import type { SiteView } from '#domains/site/view'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'

const hostSeparator = perLanguage((language) => {
  // Spanish has "e" instead of "y" before the sound of an i.
  const conjunctions = ['B', 'I'].map((next) => new Intl.ListFormat(language).format(['A', next]).slice(1, -1))
  return new RegExp(`,?(?: and |${conjunctions.join('|')})|[,&]`)
})

type Props = {
  site: SiteView
  showsAvatars: boolean
  /** A short fact that follows the names. */
  remark?: string
}

/** The "Hosted by" line: the hosts from the site’s settings with their avatars, or else the community with its logo. */
export function HostedBy({ site, showsAvatars, remark }: Props): ReactNode {
  const names = showsAvatars ? site.hosts.split(hostSeparator()).filter((name) => name.trim()) : []
  return (
    <p className="people-row">
      {names.length > 0 ? (
        <Avatars names={names.map((name) => name.trim())} most={3} />
      ) : (
        <CommunityLogo url={site.logoVersion === null ? null : paths.logo(site.logoVersion)} className="h-7 lg:h-9" />
      )}
      <span>
        {tRich('Hosted by {name}', {
          name: (
            <TextLink href={paths.about()} className="title-link font-semibold text-ink">
              <bdi>{site.hosts || site.name}</bdi>
            </TextLink>
          ),
        })}
        {remark ? (
          <>
            {' '}
            · <span className="inline-block">{remark}</span>
          </>
        ) : null}
      </span>
    </p>
  )
}
