import type { ReactNode } from 'react'
import { Avatar } from '#components/ui/avatar.tsx'

/** A name in a table. Phones leave the avatar out, so that the gray line has room for an email address. */
export function WithAvatar({ name, children }: { name: string; children: ReactNode }): ReactNode {
  return (
    <span className="min-w-0 items-center gap-3 sm:flex">
      <span className="flex max-sm:hidden">
        <Avatar name={name} />
      </span>
      <span className="min-w-0 font-semibold wrap-anywhere">{children}</span>
    </span>
  )
}
