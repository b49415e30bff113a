import type { ReactNode } from 'react'
import { Page, PageHeader } from '#components/layout/page.tsx'

/** The page of an emailed link that does not work. `children` lead on from there. */
export function BrokenLink({
  lead,
  expires = false,
  children,
}: {
  /** Why it may not work, and what to do. */
  lead: string
  /** Whether the usual reason is its age. */
  expires?: boolean
  children: ReactNode
}): ReactNode {
  return (
    <Page width="narrow">
      <PageHeader title={expires ? 'This link no longer works' : 'This link doesn’t work'} lead={lead} />
      {children}
    </Page>
  )
}
