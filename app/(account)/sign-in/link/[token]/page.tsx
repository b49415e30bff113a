import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { InvalidEmailLinkPage } from '#components/layout/invalid-email-link-page.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { CookiesBlockedWarning } from '#components/people/cookies-blocked-warning.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { StickyButtons } from '#components/ui/sticky-buttons.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { getPersonBySignInLink } from '#domains/people/queries'
import { currentActor, currentFormDraft } from '#lib/http/current-request'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Sign in') })

export default async function SignInLinkPage({
  params,
  searchParams,
}: PageProps<'/sign-in/link/[token]'>): Promise<ReactNode> {
  setTokenPagePrivacyHeaders()
  const { token } = await params
  const actor = await currentActor()
  const link = await getPersonBySignInLink(token)
  const { draft: draftId } = await searchParams
  const draft = await currentFormDraft('sign-in-link', draftId)
  const offered = await currentFormDraft('provider-name', draftId)
  if (!link)
    return (
      <InvalidEmailLinkPage
        expires
        lead={t('Sign-in links work once, for 10 minutes. Get a new one below.')}
        next={{ href: paths.signIn(), label: t('Get a new link') }}
      />
    )
  return (
    <Page width="narrow">
      <PageHeader title={t('Sign in')} lead={signInLead(link)} />
      <CookiesBlockedWarning />
      <Card tone="act">
        <form method="post" action={paths.api.signInLink()} className="flex flex-col gap-5">
          <FormErrors failure={draft?.failure} />
          <input type="hidden" name="token" value={token} />
          {link.name === null ? (
            <TextInput
              name="name"
              label={t('Your name')}
              hint={t('Others here see this name.')}
              autoComplete="name"
              required
              defaultValue={(draft ?? offered)?.values.name}
              errors={draft?.failure?.fields?.name}
            />
          ) : null}
          <StickyButtons>
            <SubmitButton wide>{t('Sign in on this device')}</SubmitButton>
          </StickyButtons>
          {actor.kind === 'member' && actor.email !== link.email ? (
            <p className="text-fine text-muted">
              {tRich('You’re signed in as {name} right now. This switches accounts.', {
                name: <bdi>{actor.name}</bdi>,
              })}
            </p>
          ) : null}
        </form>
      </Card>
    </Page>
  )
}

function signInLead({ name, email }: { name: string | null; email: string }): ReactNode {
  const values = { name, strong: <strong dir="auto" />, email: <strong className="wrap-anywhere">{email}</strong> }
  return name
    ? tRich('You’ll be signed in as <strong>{name}</strong>, with {email}.', values)
    : tRich('You’ll be signed in as <strong>a new member</strong>, with {email}.', values)
}
