import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { DeleteAccountForm } from '#components/privacy/delete-account-form.tsx'
import { Prose } from '#components/privacy/prose-wrapper.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { getAccountDeletionEligibility } from '#domains/privacy/queries'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { deleteMe } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Delete my account'), robots: { index: false } })

export default async function DeletePage({ searchParams }: PageProps<'/settings/delete'>): Promise<ReactNode> {
  if ((await currentActor()).kind === 'visitor' && (await searchParams).done) return <AccountDeletedPage />
  const actor = await requireMember(paths.forgetMe())
  if (actor.role === 'organizer') return <StepDownFirstPage personId={actor.id} />

  const { recent, isContact } = await getAccountDeletionEligibility(actor)
  return (
    <Page width="text">
      <PageHeader title={t('Delete my account')} kicker={<span className="wrap-anywhere">{actor.email}</span>} />
      <Prose>
        <p>{t('You can’t undo this. Here’s what happens right away:')}</p>
        <ul>
          <li>
            {t(
              'We delete your name, email address, and settings, along with our records of every email to you. You’re signed out everywhere.',
            )}
          </li>
          {isContact ? (
            <li>
              {t(
                'Your email address is this site’s contact address. We remove it, so an organizer has to enter a new one.',
              )}
            </li>
          ) : null}
          <li>{t('We cancel your RSVPs for upcoming events and take them off your calendar.')}</li>
          <li>
            {t(
              'Your topics, notes, and votes stay on their boards, but without your name. No one can tell they were yours.',
            )}
          </li>
          <li>{t('Meeting notes lose your name beside your actions, even if they’re published.')}</li>
          <li>{t('If others mentioned you by name, that stays. Ask the organizers to change it.')}</li>
        </ul>
      </Prose>
      <div className="mt-8">
        {recent ? (
          <Card>
            <DeleteAccountForm action={deleteMe} />
          </Card>
        ) : (
          <Card>
            <p className="mb-5">
              {t('Please sign in again first, so no one else can delete your account from a browser you left open.')}
            </p>
            <form method="post" action={paths.api.signIn()} data-sends-email>
              <input type="hidden" name="email" value={actor.email} />
              <input type="hidden" name="to" value={paths.forgetMe()} />
              <SubmitButton>{t('Email me a link')}</SubmitButton>
            </form>
          </Card>
        )}
      </div>
    </Page>
  )
}

function StepDownFirstPage({ personId }: { personId: string }): ReactNode {
  return (
    <Page width="text">
      <PageHeader
        title={t('Delete my account')}
        lead={t('You’re an organizer. Step down and choose who takes over, then you can delete your account.')}
      />
      <ButtonLink href={paths.organizeHandoverBeforeDeletion(personId)}>{t('Step down')}</ButtonLink>
    </Page>
  )
}

function AccountDeletedPage(): ReactNode {
  return (
    <Page width="narrow">
      <PageHeader
        title={t('Your account is deleted')}
        lead={t('We’ll confirm it in one last email. Thanks for the coffee.')}
      />
      <ButtonLink href={paths.home()}>{t('Go to the home page')}</ButtonLink>
    </Page>
  )
}
