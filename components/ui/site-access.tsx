'use client'

import { createContext, type ReactNode, use } from 'react'

const MembersOnlyContext = createContext(false)

type Props = { membersOnly: boolean; children: ReactNode }

/** Tells components whether the site is for members only. They choose words and links by it; it protects nothing. */
export function SiteAccessProvider({ membersOnly, children }: Props): ReactNode {
  return <MembersOnlyContext value={membersOnly}>{children}</MembersOnlyContext>
}

export function useIsMembersOnly(): boolean {
  return use(MembersOnlyContext)
}
