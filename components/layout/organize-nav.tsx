import { ArrowUpRight, ChevronsUpDown, CircleHelp, LogOut, Menu, User } from 'lucide'
import type { ReactNode } from 'react'
import { Avatar } from '#components/ui/avatar.tsx'
import { DetailsMenu } from '#components/ui/details-menu.tsx'
import { ForgetBrowserForm } from '#components/ui/forget-browser-form.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { NavLink } from '#components/ui/nav-link.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { type HelpSubject, helpSections } from './help-sections.ts'
import { type OrganizePageKey, organizeSections, sectionOf } from './organize-sections.ts'
import { type HeaderPerson, SiteLogoAndName } from './site-header.tsx'
import { type ThemeName, ThemeSwitch } from './theme-switch.tsx'

type Props = {
  site: { name: string; logoUrl: string | null }
  person: HeaderPerson
  theme: ThemeName
  /** The page whose section is marked. */
  active: OrganizePageKey | null
  help: HelpSubject
  /** On narrow screens, this takes the place of the site's name. */
  barLinks?: ReactNode
}

/** The navigation of Organize: a sidebar on wide screens, and a bar with one menu on narrow ones. */
export function OrganizeNav({ site, person, theme, active, help, barLinks }: Props): ReactNode {
  const siteName = <SiteLogoAndName {...site} href={person.organizer ? paths.organize() : paths.home()} />
  const sections = person.organizer ? <SectionLinks active={active} /> : null
  const account = <AccountLinks theme={theme} />

  return (
    <header className="organize-nav">
      <nav aria-label={t('Organize')} className="organize-sidebar">
        {siteName}
        {sections}
        <SiteAndHelpLinks help={help} />
        <DetailsMenu summaryClass="nav-link" summary={<AccountName name={person.name} />}>
          <div className="popup">{account}</div>
        </DetailsMenu>
      </nav>
      <nav aria-label={t('Organize')} className="organize-bar">
        {barLinks ?? siteName}
        <DetailsMenu summaryClass="nav-link" summary={<MenuIcon />}>
          <div className="popup">
            {sections}
            <SiteAndHelpLinks help={help} />
            {account}
          </div>
        </DetailsMenu>
      </nav>
    </header>
  )
}

function SectionLinks({ active }: Pick<Props, 'active'>): ReactNode {
  return (
    <div className="organize-links">
      {organizeSections().map(({ name, icon, pages: [{ href }] }) => (
        <NavLink key={name} href={href} current={active !== null && name === sectionOf(active).name}>
          <Icon of={icon} size={18} />
          {name}
        </NavLink>
      ))}
    </div>
  )
}

/** Help opens in a new tab, so that nothing typed is lost. */
function SiteAndHelpLinks({ help }: Pick<Props, 'help'>): ReactNode {
  return (
    <div className="organize-links mt-auto">
      <NavLink href={paths.home()}>
        <Icon of={ArrowUpRight} size={18} />
        {t('View site')}
      </NavLink>
      <a href={helpSections[help]} target="_blank" rel="noopener" className="nav-link">
        <Icon of={CircleHelp} size={18} />
        {t('Help')}
      </a>
    </div>
  )
}

function AccountLinks({ theme }: Pick<Props, 'theme'>): ReactNode {
  return (
    <div className="organize-links">
      <NavLink href={paths.settings()}>
        <Icon of={User} size={18} />
        {t('Your settings')}
      </NavLink>
      <ForgetBrowserForm action={paths.api.signOut()}>
        <button type="submit" className="nav-link w-full">
          <Icon of={LogOut} size={18} />
          {t('Sign out')}
        </button>
      </ForgetBrowserForm>
      <ThemeSwitch theme={theme} />
    </div>
  )
}

function AccountName({ name }: { name: string }): ReactNode {
  return (
    <>
      <Avatar name={name} size="small" />
      {tRich('<hidden>Account of </hidden>{name}', {
        hidden: <span className="sr-only" />,
        name: (
          <span dir="auto" className="me-auto truncate">
            {name}
          </span>
        ),
      })}
      <Icon of={ChevronsUpDown} />
    </>
  )
}

function MenuIcon(): ReactNode {
  return (
    <>
      <Icon of={Menu} size={22} />
      <span className="sr-only">{t('Menu')}</span>
    </>
  )
}
