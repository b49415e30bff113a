import type { ReactNode } from 'react'
import { EmptyState } from '#components/ui/empty-state.tsx'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import type { BrokenLink } from '#lib/resources/mentions/view'

const sourceKinds = {
  notes: { name: 'Notes', editor: paths.organizeNotes },
  page: { name: 'Page', editor: paths.organizeEntry },
  event: { name: 'Event', editor: paths.organizeEdit },
  site: { name: 'Site text', editor: paths.organizeSettings },
}

export function BrokenLinkTable({ links }: { links: readonly BrokenLink[] }): ReactNode {
  const rows = links.map(({ name, kind, id, title }) => ({
    key: `${kind} ${id} ${name}`,
    cells: [
      <bdi key="name" className="wrap-anywhere">
        {name.startsWith('/') ? name : `[[${name}]]`}
      </bdi>,
      <TextLink key="place" href={sourceKinds[kind].editor(id)} className="wrap-anywhere">
        {sourceKinds[kind].name}: <bdi>{title}</bdi>
      </TextLink>,
    ],
  }))
  return (
    <Table
      caption="Broken links"
      columns={[{ label: 'Link' }, { label: 'Fix it in' }]}
      rows={rows}
      empty={<EmptyState>No broken links in published notes, pages, events, or site texts.</EmptyState>}
    />
  )
}
