import { Hand } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

/** How many people wait to speak. It stands out, since a room doesn't see the hands on the call. `compact` has no words. */
export function RaisedHands({ count, compact = false }: { count: number; compact?: boolean }): ReactNode {
  if (count === 0) return null

  const text = t('{count, plural, one {# hand} other {# hands}} raised.', { count })
  return (
    <strong className="wall-hands" {...(compact && { role: 'img', 'aria-label': text })}>
      <Icon of={Hand} />
      {compact ? count : text}
    </strong>
  )
}
