import { ArrowLeft, BookOpen, CalendarDays, CircleHelp, House, Settings, Users } from 'lucide'
import { Fragment, type ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { Icon } from '#components/ui/icon.tsx'
import { NavLink } from '#components/ui/nav-link.tsx'
import { perLanguage } from '#lib/language'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { type HelpSubject, helpSections } from './help-sections.ts'

/** The sections of the organizer area ("Organize"), each with its pages. A section links to its first page. */
const sections = perLanguage(
  () =>
    [
      { name: t('Home'), icon: House, pages: [{ key: 'home', label: t('Home'), href: paths.organize() }] },
      {
        name: t('Events'),
        icon: CalendarDays,
        pages: [{ key: 'events', label: t('Events'), href: paths.organizeEvents() }],
      },
      {
        name: t('People'),
        icon: Users,
        pages: [
          { key: 'people', label: t('All people'), href: paths.organizePeople() },
          { key: 'subscribers', label: t('Messages'), href: paths.organizeMessages(null) },
          { key: 'offers', label: t('Offers'), href: paths.organizeOffers() },
          { key: 'reports', label: t('Conduct reports'), href: paths.organizeReports() },
        ],
      },
      {
        name: t('Library'),
        icon: BookOpen,
        pages: [
          { key: 'library', label: t('Contents'), href: paths.organizeLibrary() },
          { key: 'suggestions', label: t('Suggestions'), href: paths.organizeSuggestions() },
          { key: 'dead-links', label: t('Dead links'), href: paths.organizeDeadLinks(), onlyWhenActive: true },
          { key: 'links', label: t('Broken [[links]]'), href: paths.organizeBrokenLinks(), onlyWhenActive: true },
        ],
      },
      {
        name: t('Settings'),
        icon: Settings,
        pages: [
          { key: 'settings', label: t('Site'), href: paths.organizeSettings() },
          { key: 'mail', label: t('Email'), href: paths.organizeMail() },
          { key: 'integrations', label: t('Integrations'), href: paths.organizeIntegrations() },
          { key: 'import', label: t('Import and export'), href: paths.organizeImport() },
          { key: 'audit', label: t('Audit log'), href: paths.organizeAudit() },
        ],
      },
    ] as const,
)

export type OrganizePageKey = ReturnType<typeof sections>[number]['pages'][number]['key']
export type EventPageKey = 'overview' | 'guests' | 'door' | 'moderators' | 'messages' | 'notes' | 'edit'

type OrganizePage = { key: string; label: string; href: string; onlyWhenActive?: true }

/**
 * The navigation of the organizer area. Subpages, such as one person's page, pass their parent page as `active`, and
 * `help` if the manual has a section for them.
 */
export function OrganizeNav({ active, help = active }: { active: OrganizePageKey; help?: HelpSubject }): ReactNode {
  const { name, pages } = sectionOf(active)
  return (
    <Navigation help={help}>
      <SectionLinks open={name}>
        {pages.length > 1 ? <PageLinks label={name} pages={pages} active={active} /> : null}
      </SectionLinks>
    </Navigation>
  )
}

type EventNavProps = { event: { id: string; slug: string }; active: EventPageKey; edits: boolean; help?: HelpSubject }

/** The navigation on an event's organizer pages. Moderators see only the pages that they may open. */
export function EventNav({ event: { id, slug }, active, edits, help = active }: EventNavProps): ReactNode {
  const pages = [
    { key: 'overview', label: t('Overview'), href: paths.organizeEvent(id) },
    { key: 'guests', label: t('Guests'), href: paths.organizeGuests(id) },
    { key: 'door', label: t('Check-in'), href: paths.organizeDoor(id) },
    { key: 'moderators', label: t('Roles'), href: paths.organizeModerators(id) },
    ...(edits ? [{ key: 'messages', label: t('Emails'), href: paths.organizeMessages(id) }] : []),
    { key: 'notes', label: t('Notes'), href: paths.organizeNotes(id) },
    ...(edits ? [{ key: 'edit', label: t('Edit'), href: paths.organizeEdit(id) }] : []),
    { key: 'board', label: t('Board'), href: paths.board(slug) },
  ]
  const links = <PageLinks label={t('This event')} pages={pages} active={active} />
  if (!edits)
    return (
      <Navigation help={help === 'overview' ? 'moderators-overview' : help} className="organize-nav-moderator">
        {links}
      </Navigation>
    )

  return (
    <Navigation help={help} className="organize-nav-event">
      <SectionLinks open={sectionOf('events').name} leadsBack>
        {links}
      </SectionLinks>
    </Navigation>
  )
}

type NavigationProps = { help: HelpSubject; className?: string; children: ReactNode }

/** `children`, and then Help. It opens in a new tab, so that nothing typed is lost. */
function Navigation({ help, className, children }: NavigationProps): ReactNode {
  return (
    <div className="organize-side">
      <nav aria-label={t('Organize')} className={cx('organize-nav', className)}>
        {children}
        <a href={helpSections[help]} target="_blank" rel="noopener" className="nav-link organize-help">
          <Icon of={CircleHelp} size={18} />
          {t('Help')}
        </a>
      </nav>
    </div>
  )
}

type SectionLinksProps = {
  open: string
  /** On narrow screens, the open section's link gets an arrow that points back. */
  leadsBack?: boolean
  children: ReactNode
}

/** Lists the sections, with `children` below the open one. */
function SectionLinks({ open, leadsBack = false, children }: SectionLinksProps): ReactNode {
  return sections().map(({ name, icon, pages: [{ href }] }) => (
    <Fragment key={name}>
      <NavLink href={href} current={name === open}>
        <Icon of={icon} size={18} />
        {name === open && leadsBack ? (
          <span className="organize-back">
            <Icon of={ArrowLeft} />
          </span>
        ) : null}
        {name}
      </NavLink>
      {name === open ? children : null}
    </Fragment>
  ))
}

type PageLinksProps = { label: string; pages: readonly OrganizePage[]; active: string }

function PageLinks({ label, pages, active }: PageLinksProps): ReactNode {
  return (
    <ul aria-label={label}>
      {pages
        .filter(({ key, onlyWhenActive }) => !onlyWhenActive || key === active)
        .map(({ key, label: words, href }) => (
          <li key={key} data-page={key}>
            <NavLink href={href} current={key === active}>
              {words}
            </NavLink>
          </li>
        ))}
    </ul>
  )
}

function sectionOf(page: OrganizePageKey) {
  return sections().find((one) => one.pages.some(({ key }) => key === page)) ?? sections()[0]
}
