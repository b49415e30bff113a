import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { EmailLimitNote } from '#components/people/email-limit-note.tsx'
import { SignInCodeField } from '#components/people/sign-in-code-field.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getSignInRequest } from '#domains/people/queries'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { env } from '#lib/env'
import { currentBrowserHash, currentFormDraft } from '#lib/http/current-request'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Enter your code') })

export default async function SignInCodePage({ searchParams }: PageProps<'/sign-in/code'>): Promise<ReactNode> {
  setTokenPagePrivacyHeaders()
  const { request, draft: draftId } = await searchParams
  const browser = await currentBrowserHash()
  const open = await getSignInRequest(request, browser)
  const draft = await currentFormDraft('sign-in-code', draftId)
  const site = await currentSite()

  const noCookies = t('Your browser didn’t keep ours. Allow cookies for this site, then ask for a new email.')
  if (!open && browser === null)
    return (
      <Page width="narrow">
        <PageHeader
          title={t('Signing in needs cookies')}
          lead={isMembersOnly(site) ? noCookies : `${noCookies} ${t('You can read everything without signing in.')}`}
        />
        <ButtonLink href={paths.signIn()}>{t('Try again')}</ButtonLink>
      </Page>
    )
  if (!open)
    return (
      <Page width="narrow">
        <PageHeader
          title={t('This code no longer works')}
          lead={t('Codes work for 10 minutes and 5 tries, in the browser you started in.')}
        />
        <ButtonLink href={paths.signIn()}>{t('Get a new code')}</ButtonLink>
      </Page>
    )

  const email = <strong className="wrap-anywhere">{open.email}</strong>
  return (
    <Page width="narrow">
      <PageHeader
        title={t('Check your email')}
        lead={
          isMembersOnly(site)
            ? tRich('If {email} can join this site, we’ve emailed it. Enter the code here, or open the link.', {
                email,
              })
            : tRich('We emailed {email}. Enter the code here, or open the link.', { email })
        }
      />
      <Card tone="act">
        <form method="post" action={paths.api.signInCode()} className="grid gap-5">
          <EmailOutageNotice forSignIn />
          <FormErrors failure={draft?.failure} />
          <input type="hidden" name="request" value={String(request)} />
          <SignInCodeField errors={draft?.failure?.fields?.code} />
          <SubmitButton wide>{t('Sign in')}</SubmitButton>
          <EmailLimitNote />
        </form>
      </Card>
      {env().mode === 'local' ? (
        <p className="mt-6">
          {tRich('This site runs in local mode: <link>your email is here</link>.', {
            link: <TextLink href={paths.localMail()} />,
          })}
        </p>
      ) : null}
    </Page>
  )
}
