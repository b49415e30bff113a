import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { HelpCatalog, OrganizersGroup, OrganizersPage } from '#lib/help/catalog'

/** The organizers' tasks, by group and page. The pages for operators and developers are folded below them. */
export function HelpOverview({ catalog }: { catalog: HelpCatalog }): ReactNode {
  const { organizersGroups, introduction, otherLists } = catalog

  return (
    <div lang="en" className="grid gap-6">
      <GroupLinks groups={organizersGroups} />
      {organizersGroups.map((group) => (
        <Group key={group.id} {...group} />
      ))}
      <div className="grid gap-4">
        <Markdown tree={introduction} className="prose-help" />
        {otherLists.map(({ heading, tree }) => (
          <details key={heading} className="fold">
            <summary>{heading}</summary>
            <Markdown tree={tree} className="prose-help" />
          </details>
        ))}
      </div>
    </div>
  )
}

/** On a phone, the first group fills the screen. */
function GroupLinks({ groups }: { groups: OrganizersGroup[] }): ReactNode {
  return (
    <ul className="flex flex-wrap gap-x-5">
      {groups.map(({ id, heading }) => (
        <li key={id}>
          <TextLink href={`#${id}`} className="block py-1.5">
            {heading}
          </TextLink>
        </li>
      ))}
    </ul>
  )
}

function Group({ id, heading, pages }: OrganizersGroup): ReactNode {
  return (
    <section>
      <h2 id={id} className="mb-3 scroll-mt-4 text-title">
        {heading}
      </h2>
      <Card className="card-small divide-y divide-line">
        {pages.map((page) => (
          <PageRow key={page.href} {...page} />
        ))}
      </Card>
    </section>
  )
}

function PageRow({ href, title, tasks }: OrganizersPage): ReactNode {
  return (
    <div className="grid items-baseline gap-x-6 py-3 first:pt-0 last:pb-0 lg:grid-cols-4">
      <h3 className="text-lead">
        <TextLink href={href} className="title-link">
          {title}
        </TextLink>
      </h3>
      <ul className="gap-x-6 sm:columns-2 lg:col-span-3 lg:columns-3">
        {tasks.map((task) => (
          <li key={task.href} className="break-inside-avoid">
            <TextLink href={task.href} className="block py-1.5 not-hover:no-underline">
              {task.heading}
            </TextLink>
          </li>
        ))}
      </ul>
    </div>
  )
}
