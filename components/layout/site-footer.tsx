import type { ReactNode } from 'react'
import { SubscribeForm } from '#components/layout/subscribe-form.tsx'
import { type ThemeName, ThemeSwitch } from '#components/layout/theme-switch.tsx'
import { CommunityLogo } from '#components/ui/community-logo.tsx'
import { MailAddress } from '#components/ui/mail-address.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import { halvesOf } from '../ui/mail-halves.ts'

export function SiteFooter({
  name,
  logoUrl,
  contactEmail,
  theme,
  member,
}: {
  name: string
  logoUrl: string | null
  contactEmail: string | null
  theme: ThemeName
  /** Members have a switch in their settings instead of the form. */
  member: boolean
}): ReactNode {
  return (
    <footer className="site-footer">
      <div className="frame grid gap-8 py-10">
        <div className="flex flex-wrap items-start justify-between gap-x-12 gap-y-8">
          <div className="flex min-w-0 items-center gap-3">
            <CommunityLogo url={logoUrl} className="h-8" />
            <p dir="auto" className="min-w-0 font-semibold wrap-anywhere">
              {name}
            </p>
          </div>
          <ThemeSwitch theme={theme} />
        </div>
        {member ? null : (
          <div className="footer-invite">
            <SubscribeForm source="footer" />
          </div>
        )}
        <ul className="flex flex-wrap gap-x-7 gap-y-3 text-muted">
          <li>
            <TextLink href={paths.howItGoes()}>How it works</TextLink>
          </li>
          <li>
            <TextLink href={paths.allNotes()}>Notes from past events</TextLink>
          </li>
          <li>
            <TextLink href={paths.getInvolved()}>Get involved</TextLink>
          </li>
          {member ? (
            <li>
              <TextLink href={`${paths.settings()}#invitations`}>Invitations to future events</TextLink>
            </li>
          ) : null}
          <li>
            <TextLink href={paths.conduct()}>Code of conduct</TextLink>
          </li>
          <li>
            <TextLink href={paths.privacy()}>Privacy</TextLink>
          </li>
          <li>
            <a href={paths.atomFeed()} className="text-link">
              RSS feed
            </a>
          </li>
          {contactEmail ? (
            <li className="min-w-0">
              <MailAddress {...halvesOf(contactEmail)} />
            </li>
          ) : null}
        </ul>
      </div>
    </footer>
  )
}
