import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { TrapField } from '#components/layout/trap-field.tsx'
import { CookiesBlockedWarning } from '#components/people/cookies-blocked-warning.tsx'
import { ReturnPathField } from '#components/people/return-path-field.tsx'
import { SignInProviderButtons } from '#components/people/sign-in-provider-buttons.tsx'
import { Card } from '#components/ui/card.tsx'
import { draftFieldOf } from '#components/ui/draft-field.ts'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { admitsByDomain } from '#domains/people/person/membership'
import { returnPath } from '#domains/people/person/schema'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly, type SiteView } from '#domains/site/view'
import { env } from '#lib/env'
import { currentActor, currentFormDraft } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Sign in'), robots: { index: false } })

export default async function SignInPage({ searchParams }: PageProps<'/sign-in'>): Promise<ReactNode> {
  const { to, draft: draftId } = await searchParams
  const draft = await currentFormDraft('sign-in', draftId)
  // After a refused form, only the draft has the whole of a long path.
  const target = wayBackOf(draft?.values.to || to)
  if ((await currentActor()).kind === 'member') redirect(target ?? paths.settings())

  const hasListedDomain = await admitsByDomain()
  const site = await currentSite()
  const why = whySignIn(site, target)
  const how = t('No password. We’ll email you a link and a code.')
  const field = draftFieldOf(draft)
  return (
    <Page width="narrow">
      <PageHeader title={t('Sign in')} lead={why ? `${why} ${how}` : how} />
      <CookiesBlockedWarning />
      <Card tone="act">
        <form method="post" action={paths.api.signIn()} data-sends-email className="grid gap-5">
          {draft?.failure?.code === 'email-needed' ? (
            <Notice first>{draft.failure?.message}</Notice>
          ) : (
            <FormErrors failure={draft?.failure} />
          )}
          <EmailOutageNotice forSignIn />
          <ReturnPathField to={target} />
          <TextInput
            {...field('email')}
            type="email"
            label={t('Email')}
            hint={hasListedDomain ? t('Use your work email address, or the one we wrote to.') : undefined}
            autoComplete="email"
            required
          />
          <SubmitButton wide>{t('Email me a link')}</SubmitButton>
          <p className="text-fine text-muted">{howToJoin(site, hasListedDomain)}</p>
          <TrapField />
        </form>
      </Card>
      <SignInProviderButtons providers={env().signInProviders} to={target} />
    </Page>
  )
}

/** If a link's query is too long to keep, the sign-in still leads back to its page. */
function wayBackOf(to: unknown): string | undefined {
  if (typeof to !== 'string') return undefined

  return returnPath.parse(to) ?? returnPath.parse(to.split('?')[0])
}

function howToJoin(site: SiteView, hasListedDomain: boolean): string {
  if (!isMembersOnly(site)) return t('New here? The same email creates your account.')

  return hasListedDomain
    ? t('Have neither? Ask an organizer to add you.')
    : t('Not a member yet? Ask an organizer to add you.')
}

function whySignIn(site: SiteView, target: string | undefined): string | null {
  if (isMembersOnly(site)) return t('This site is for members only.')

  const suggests = target?.split('?')[0] === paths.suggest()
  return suggests ? t('Sign in to suggest a link, so that the organizers know who it’s from.') : null
}
