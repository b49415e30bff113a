import type { ReactNode } from 'react'
import { Chip, Chips } from '#components/ui/chip.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Tag = string | { name: string; uses: number }

export function TagLinks({ tags, className }: { tags: readonly Tag[]; className?: string }): ReactNode {
  if (tags.length === 0) return null
  return (
    <Chips label={t('Tags')} className={className}>
      {tags.map((tag) => {
        const { name, uses } = typeof tag === 'string' ? { name: tag, uses: 0 } : tag
        return (
          <Chip key={name} href={paths.tag(name)} count={uses || undefined}>
            <bdi>{name}</bdi>
          </Chip>
        )
      })}
    </Chips>
  )
}
