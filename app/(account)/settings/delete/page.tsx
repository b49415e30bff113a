import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/guard'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { DeleteAccountForm } from '#components/privacy/delete-account-form.tsx'
import { Prose } from '#components/privacy/prose-wrapper.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { currentActor } from '#lib/auth/current-request'
import { paths } from '#lib/paths'
import { getAccountDeletionEligibility } from '#lib/privacy/queries'
import { deleteMe } from './actions.ts'

export const metadata: Metadata = { title: 'Delete my account', robots: { index: false } }

export default async function DeletePage({ searchParams }: PageProps<'/settings/delete'>): Promise<ReactNode> {
  if ((await currentActor()).kind === 'visitor' && (await searchParams).done) return <AccountDeletedPage />
  const actor = await requireMember(paths.forgetMe())
  const { recent, lastOrganizer, isContact } = await getAccountDeletionEligibility(actor)
  return (
    <Page width="text">
      <PageHeader title="Delete my account" kicker={<span className="wrap-anywhere">{actor.email}</span>} />
      <Prose>
        <p>You can’t undo this. Here’s what happens right away:</p>
        <ul>
          <li>
            We delete your name, email address, and settings, along with our records of every email to you. You’re
            signed out everywhere.
          </li>
          {isContact ? (
            <li>
              Your email address is this site’s contact address. We remove it, so an organizer has to enter a new one.
            </li>
          ) : null}
          <li>We cancel your RSVPs for upcoming events and take them off your calendar.</li>
          <li>
            Your topics, notes, and votes stay on their boards, but without your name. No one can tell they were yours.
          </li>
          <li>If others mentioned you by name, that stays. Ask the organizers to change it.</li>
        </ul>
      </Prose>
      <div className="mt-8">
        {lastOrganizer ? (
          <Notice tone="warning" title="You’re the only organizer.">
            <p>Someone has to run this site. Make someone else an organizer first. Then you can delete your account.</p>
          </Notice>
        ) : recent ? (
          <Card>
            <DeleteAccountForm action={deleteMe} />
          </Card>
        ) : (
          <Card>
            <p className="mb-5">
              Please sign in again first, so no one else can delete your account from a browser you left open.
            </p>
            <form method="post" action={paths.api.signIn()}>
              <input type="hidden" name="email" value={actor.email} />
              <input type="hidden" name="to" value={paths.forgetMe()} />
              <SubmitButton>Email me a link</SubmitButton>
            </form>
          </Card>
        )}
      </div>
    </Page>
  )
}

function AccountDeletedPage(): ReactNode {
  return (
    <Page width="narrow">
      <PageHeader
        title="Your account is deleted"
        lead="We’ll confirm it in one last email. Thanks for the coffee, and come back anytime."
      />
      <ButtonLink href={paths.home()}>Go to the home page</ButtonLink>
    </Page>
  )
}
