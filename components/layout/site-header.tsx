import { Menu, Search } from 'lucide'
import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { CommunityLogo } from '#components/ui/community-logo.tsx'
import { cx } from '#components/ui/cx.ts'
import { DetailsMenu } from '#components/ui/details-menu.tsx'
import { ForgetBrowserForm } from '#components/ui/forget-browser-form.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { Link } from '#components/ui/link.tsx'
import { LinkProgress, NavLink } from '#components/ui/nav-link.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { AccountMenu } from './account-menu.tsx'

const ownLinks = perLanguage(() => [
  { label: t('Your RSVPs'), href: `${paths.settings()}#going` },
  { label: t('Settings'), href: paths.settings() },
])

export type HeaderPerson = { name: string; organizer: boolean }

const pages = perLanguage(() => [
  { label: t('Events'), href: paths.events() },
  { label: t('Notes'), href: paths.allNotes() },
  { label: t('Library'), href: paths.resources() },
  { label: t('Get involved'), href: paths.getInvolved() },
  { label: t('About'), href: paths.about() },
])

type Props = { name: string; logoUrl: string | null; person: HeaderPerson | null }

/** The site’s name and menu. Below 1024 pixels, the menu opens as an overlay, also without JavaScript. */
export function SiteHeader({ name, logoUrl, person }: Props): ReactNode {
  return (
    <HeaderBar name={name} logoUrl={logoUrl}>
      <nav aria-label={t('Site')} className="hidden shrink-0 items-center gap-5 lg:flex xl:gap-7">
        {pages().map(({ label, href }) => (
          <NavLink key={href} href={href}>
            {label}
          </NavLink>
        ))}
        {person?.organizer ? <NavLink href={paths.organize()}>{t('Organize')}</NavLink> : null}
        <SearchLink className="min-w-6" />
        <AccountMenuOrSignIn person={person} />
      </nav>
      <SearchLink className="ms-auto min-w-11 shrink-0 lg:hidden" />
      <DetailsMenu
        className="menu static lg:hidden"
        summaryClass="button button-secondary min-h-11 px-4"
        summary={<MenuLabel />}
      >
        <nav aria-label={t('Site')} className="menu-sheet">
          {pages().map(({ label, href }) => (
            <NavLink key={href} href={href}>
              {label}
            </NavLink>
          ))}
          {person?.organizer ? <NavLink href={paths.organize()}>{t('Organize')}</NavLink> : null}
          {person ? (
            <>
              <NavLink href={paths.settings()}>{t('Settings')}</NavLink>
              <ForgetBrowserForm action={paths.api.signOut()}>
                <button type="submit" className="nav-link w-full cursor-pointer text-start">
                  {tRich('Sign out<hidden> of {name}</hidden>', {
                    hidden: <span className="sr-only" />,
                    name: <bdi>{person.name}</bdi>,
                  })}
                </button>
              </ForgetBrowserForm>
            </>
          ) : (
            <NavLink href={paths.signIn()}>{t('Sign in')}</NavLink>
          )}
        </nav>
      </DetailsMenu>
    </HeaderBar>
  )
}

/** The header for a visitor of a site for members only, who can open none of the menu's pages. */
export function SignInHeader({ name, logoUrl }: Omit<Props, 'person'>): ReactNode {
  return (
    <HeaderBar name={name} logoUrl={logoUrl}>
      {/* On the pages for signing in, the button would only lose the address to return to. */}
      <nav aria-label={t('Site')} className="shrink-0 [body:has(form[action^='/api/sign-in'])_&]:hidden">
        <AccountMenuOrSignIn person={null} />
      </nav>
    </HeaderBar>
  )
}

function HeaderBar({ name, logoUrl, children }: Omit<Props, 'person'> & { children: ReactNode }): ReactNode {
  return (
    <header className="site-header">
      <div className="frame flex min-h-15 items-center justify-between gap-1 py-2 sm:min-h-18 sm:gap-3 lg:gap-8">
        <SiteLogoAndName name={name} logoUrl={logoUrl} href={paths.home()} />
        {children}
      </div>
    </header>
  )
}

function MenuLabel(): ReactNode {
  return (
    <>
      <span className="max-[26rem]:hidden">
        <Icon of={Menu} />
      </span>
      {t('Menu')}
    </>
  )
}

function SearchLink({ className }: { className: string }): ReactNode {
  return (
    <NavLink href={paths.search()} className={cx('justify-center', className)}>
      <Icon of={Search} />
      <span className="sr-only">{t('Search')}</span>
    </NavLink>
  )
}

export function SiteLogoAndName({ name, logoUrl, href }: Omit<Props, 'person'> & { href: string }): ReactNode {
  return (
    <Link
      href={href}
      className="relative flex min-h-11 min-w-0 items-center gap-2 text-ink no-underline sm:in-[.site-header]:gap-3"
    >
      <CommunityLogo url={logoUrl} className="h-9" />
      <span dir="auto" className="heading line-clamp-2 min-w-0 text-body leading-tight sm:in-[.site-header]:text-lead">
        {name}
      </span>
      <LinkProgress />
    </Link>
  )
}

function AccountMenuOrSignIn({ person }: { person: HeaderPerson | null }): ReactNode {
  if (!person)
    return (
      <ButtonLink href={paths.signIn()} variant="secondary" className="min-h-10 py-1">
        {t('Sign in')}
      </ButtonLink>
    )
  return <AccountMenu name={person.name} links={ownLinks()} />
}
