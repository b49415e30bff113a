import type { ReactNode } from 'react'
import { Toaster } from '#components/ui/toaster.tsx'
import { isMembersOnly, type SiteAccess } from '#domains/site/view'
import type { Actor } from '#lib/auth/actor'
import { paths } from '#lib/paths'
import { SiteFooter } from './site-footer.tsx'
import { SignInHeader, SiteHeader } from './site-header.tsx'
import type { ThemeName } from './theme-switch.tsx'

type Props = {
  actor: Actor
  site: { name: string; contactEmail: string | null; logoVersion: number | null; access: SiteAccess }
  theme: ThemeName
  children: ReactNode
}

export function SiteShell({ actor, site, theme, children }: Props): ReactNode {
  const person = actor.kind === 'member' ? { name: actor.name, organizer: actor.role === 'organizer' } : null
  const logoUrl = site.logoVersion === null ? null : paths.logo(site.logoVersion)
  const membersOnly = isMembersOnly(site)

  return (
    <>
      {membersOnly && !person ? (
        <SignInHeader name={site.name} logoUrl={logoUrl} />
      ) : (
        <SiteHeader name={site.name} logoUrl={logoUrl} person={person} />
      )}
      {children}
      <Toaster />
      <SiteFooter
        name={site.name}
        logoUrl={logoUrl}
        contactEmail={site.contactEmail}
        theme={theme}
        member={person !== null}
        membersOnly={membersOnly}
      />
    </>
  )
}
