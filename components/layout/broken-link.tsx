import type { ReactNode } from 'react'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { paths } from '#lib/paths'

/** The page of an emailed link that does not work. */
export function BrokenLink({
  lead,
  expires = false,
  next = { href: paths.events(), label: 'See upcoming events' },
}: {
  /** Why it may not work, and what to do. */
  lead: string
  /** Whether the usual reason is its age. */
  expires?: boolean
  /** The button that leads on from there. */
  next?: { href: string; label: string }
}): ReactNode {
  return (
    <Page width="narrow">
      <PageHeader title={expires ? 'This link no longer works' : 'This link doesn’t work'} lead={lead} />
      <ButtonLink href={next.href}>{next.label}</ButtonLink>
    </Page>
  )
}
