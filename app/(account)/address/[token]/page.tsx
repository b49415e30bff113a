import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { InvalidEmailLinkPage } from '#components/layout/invalid-email-link-page.tsx'
import { Page } from '#components/layout/page.tsx'
import { ConfirmEmailChange } from '#components/people/address/confirm-email-change.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { getAddressChangePageData } from '#domains/people/account/queries'
import { currentFormDraft } from '#lib/http/current-request'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Change your email address') })

export default async function AddressPage({ params, searchParams }: PageProps<'/address/[token]'>): Promise<ReactNode> {
  setTokenPagePrivacyHeaders()
  const { token } = await params
  const link = await getAddressChangePageData(token)
  const draft = await currentFormDraft('address-change', (await searchParams).draft)
  if (!link)
    return (
      <InvalidEmailLinkPage
        lead={t('Part of it may be missing. Open it from the email again, or ask for a new one in Settings.')}
        next={{ href: paths.settings(), label: t('Open Settings') }}
      />
    )
  return (
    <Page width="narrow">
      <FormErrors failure={draft?.failure} />
      <ConfirmEmailChange link={link} token={token} />
    </Page>
  )
}
