import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { notFoundPage } from '#app/guard'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { requireLocalRequest } from '#lib/http/require-local-request'
import { paths } from '#lib/paths'
import { getSamplePersonForSignIn } from '#lib/people/queries'
import { currentSite } from '#lib/site/cached-settings'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Sign in') })

/** The page behind the sign-in links that `npm start` prints. Only in local mode, and only from localhost. */
export default async function LocalSignInPage({ params }: PageProps<'/local/sign-in/[role]'>): Promise<ReactNode> {
  const { role } = await params
  if (!requireLocalRequest().ok || (role !== 'organizer' && role !== 'member')) return notFoundPage()
  const person = await getSamplePersonForSignIn(role)
  const site = await currentSite()
  if (!person && role === 'organizer' && site.stage === 'empty') redirect(paths.welcome())
  if (!person) return <NoAccountYet role={role} />
  setTokenPagePrivacyHeaders()
  return (
    <Page width="narrow">
      <PageHeader
        kicker={t('Local mode')}
        title={t('Sign in')}
        lead={
          <>
            You’ll be signed in as <strong dir="auto">{person.name}</strong>,{' '}
            {role === 'organizer' ? 'an organizer' : 'a member'} of{' '}
            {site.stage === 'sample' ? 'the sample community' : <bdi>{site.name}</bdi>}.
          </>
        }
      />
      <form method="post" action={paths.api.localSignIn()}>
        <input type="hidden" name="role" value={role} />
        <SubmitButton>{t('Sign in')}</SubmitButton>
      </form>
    </Page>
  )
}

/** Explains how to create an organizer or a member, for a site without the sample community. */
function NoAccountYet({ role }: { role: 'organizer' | 'member' }): ReactNode {
  const organizer = (
    <>
      <code>npm run organizer -- you@example.org</code> makes someone an organizer and prints a link to sign in.
    </>
  )
  const member = (
    <>
      <TextLink href={paths.signIn()}>{t('Sign in')}</TextLink> with any email address, then open the{' '}
      <TextLink href={paths.localMail()}>mailbox</TextLink>.
    </>
  )
  return (
    <Page width="narrow">
      <PageHeader
        kicker={t('Local mode')}
        title={role === 'organizer' ? t('There’s no organizer yet') : t('There’s no member yet')}
        lead={role === 'organizer' ? organizer : member}
      />
    </Page>
  )
}
