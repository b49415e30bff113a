import type { ReactNode } from 'react'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'

type Props = { id: string; title: string; summary: string; open?: boolean; children: ReactNode }

/** A folded part of a member's settings. Its `id` is inside the fold, because browsers then open it for a link. */
export function SettingsFold({ id, children, ...fold }: Props): ReactNode {
  return (
    <CollapsibleFields {...fold}>
      <div id={id} className="min-w-0 scroll-mt-12">
        {children}
      </div>
    </CollapsibleFields>
  )
}
