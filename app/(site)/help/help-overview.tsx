import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { HelpCatalog, OrganizersPage } from '#lib/help/catalog'

/** The organizers' tasks, page by page. The pages for operators and developers are folded below them. */
export function HelpOverview({ catalog }: { catalog: HelpCatalog }): ReactNode {
  const { organizersPages, introduction, otherLists } = catalog

  return (
    <div lang="en" className="grid gap-4">
      <div className="gap-4 sm:columns-2 lg:columns-3">
        {organizersPages.map((page) => (
          <PageCard key={page.href} {...page} />
        ))}
      </div>
      <Markdown tree={introduction} className="prose-help" />
      {otherLists.map(({ heading, tree }) => (
        <details key={heading} className="fold">
          <summary>{heading}</summary>
          <Markdown tree={tree} className="prose-help" />
        </details>
      ))}
    </div>
  )
}

function PageCard({ href, title, tasks }: OrganizersPage): ReactNode {
  return (
    <Card as="section" className="card-small mb-4 break-inside-avoid">
      <h2 className="text-lead">
        <TextLink href={href} className="title-link">
          {title}
        </TextLink>
      </h2>
      <ul className="mt-1">
        {tasks.map((task) => (
          <li key={task.href}>
            <TextLink href={task.href} className="block py-1.5 not-hover:no-underline">
              {task.heading}
            </TextLink>
          </li>
        ))}
      </ul>
    </Card>
  )
}
