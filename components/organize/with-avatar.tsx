import type { ReactNode } from 'react'
import { Avatar } from '#components/ui/avatar.tsx'

export function WithAvatar({ name, children }: { name: string; children: ReactNode }): ReactNode {
  return (
    <span className="flex min-w-0 items-center gap-3">
      <Avatar name={name} />
      <span className="min-w-0 font-semibold wrap-anywhere">{children}</span>
    </span>
  )
}
