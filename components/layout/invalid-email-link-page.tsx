import type { ReactNode } from 'react'
import { ButtonLink } from '#components/ui/button.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { Page, PageHeader } from './page.tsx'

/** The page shown when a link from an email does not work. */
export function InvalidEmailLinkPage({
  lead,
  expires = false,
  next = { href: paths.events(), label: t('See upcoming events') },
}: {
  /** Explains why the link may not work, and what to do. */
  lead: string
  /** Whether this kind of link usually fails because it has expired. */
  expires?: boolean
  next?: { href: string; label: string }
}): ReactNode {
  return (
    <Page width="narrow">
      <PageHeader title={expires ? t('This link no longer works') : t('This link doesn’t work')} lead={lead} />
      <ButtonLink href={next.href}>{next.label}</ButtonLink>
    </Page>
  )
}
