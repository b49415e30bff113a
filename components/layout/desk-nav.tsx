import type { ReactNode } from 'react'
import { NavLink } from '#components/ui/nav-link.tsx'
import { paths } from '#lib/paths'

/** The main tabs, each with its pages. The first of them is the tab's own. */
const tabs = {
  Events: [{ room: 'events', label: 'Events', href: paths.organize() }],
  People: [
    { room: 'people', label: 'All people', href: paths.organizePeople() },
    { room: 'subscribers', label: 'Mailing list', href: paths.organizeSubscribers() },
    { room: 'offers', label: 'Offers', href: paths.organizeOffers() },
    { room: 'reports', label: 'Reports', href: paths.organizeReports() },
  ],
  Library: [
    { room: 'library', label: 'Contents', href: paths.organizeLibrary() },
    { room: 'suggestions', label: 'Suggestions', href: paths.organizeSuggestions() },
    { room: 'dead-links', label: 'Dead links', href: paths.organizeDeadLinks() },
    { room: 'links', label: 'Broken [[links]]', href: paths.organizeBrokenLinks() },
  ],
  Settings: [
    { room: 'settings', label: 'Site', href: paths.organizeSettings() },
    { room: 'mail', label: 'Email delivery', href: paths.organizeMail() },
    { room: 'integrations', label: 'Integrations', href: paths.organizeIntegrations() },
    { room: 'import', label: 'Import', href: paths.organizeImport() },
    { room: 'audit', label: 'Audit log', href: paths.organizeAudit() },
  ],
} as const

export type DeskRoom = (typeof tabs)[keyof typeof tabs][number]['room']

/** The navigation of the pages for organizers. `active` is also marked on pages below it, such as one event. */
export function DeskNav({ active }: { active: DeskRoom }): ReactNode {
  const [name = '', pages = []] =
    Object.entries(tabs).find(([, rooms]) => rooms.some(({ room }) => room === active)) ?? []
  return (
    <div className="desk-navs">
      <nav aria-label="Organize" className="desk-nav">
        {Object.entries(tabs).map(([label, [{ href }]]) => (
          <NavLink key={label} href={href} current={label === name}>
            {label}
          </NavLink>
        ))}
      </nav>
      {pages.length > 1 ? (
        <SubNav label={name} links={pages.map((page) => ({ ...page, current: page.room === active }))} />
      ) : null}
    </div>
  )
}

/** A smaller row of tabs, for the pages of a main tab or of an event. */
export function SubNav({
  label,
  links,
}: {
  label: string
  links: readonly { label: string; href: string; current: boolean; count?: number | undefined }[]
}): ReactNode {
  return (
    <nav aria-label={label} className="desk-nav desk-nav-small">
      {links.map(({ label: words, href, current, count }) => (
        <NavLink key={href} href={href} current={current}>
          {words} {count ? <span className="fact ms-1 text-muted">{count}</span> : null}
        </NavLink>
      ))}
    </nav>
  )
}
