import type { ReactNode } from 'react'
import { NavLink } from '#components/ui/nav-link.tsx'
import { type OrganizePageKey, sectionOf } from './organize-sections.ts'

type Tab = { key: string; label: string; href: string; onlyWhenActive?: true }

/** Links to the pages of one event, or of one section of Organize. */
export function Tabs({ label, tabs, active }: { label: string; tabs: readonly Tab[]; active: string }): ReactNode {
  return (
    <nav aria-label={label} className="tabs">
      {tabs
        .filter(({ key, onlyWhenActive }) => !onlyWhenActive || key === active)
        .map(({ key, label: words, href }) => (
          <NavLink key={key} href={href} current={key === active}>
            {words}
          </NavLink>
        ))}
    </nav>
  )
}

/** The tabs of a page's section. A section with one page has none. */
export function SectionTabs({ active }: { active: OrganizePageKey }): ReactNode {
  const { name, pages } = sectionOf(active)
  return pages.length > 1 ? <Tabs label={name} tabs={pages} active={active} /> : null
}
