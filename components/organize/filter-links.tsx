import type { ReactNode } from 'react'
import { Chip, Chips } from '#components/ui/chip.tsx'

export type FilterLink = { label: string; href: string; current: boolean; count?: number | undefined }

export function FilterLinks({ label, links }: { label: string; links: readonly FilterLink[] }): ReactNode {
  return (
    <nav aria-label={label} className="mb-6">
      <Chips>
        {links.map(({ label: words, ...link }) => (
          <Chip key={link.href} {...link}>
            {words}
          </Chip>
        ))}
      </Chips>
    </nav>
  )
}
