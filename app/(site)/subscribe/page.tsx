import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { SubscribeForm } from '#components/layout/subscribe-form.tsx'
import { titleWithResult } from '#components/layout/title-and-preview-metadata.ts'
import { CheckYourEmailNotice } from '#components/people/check-your-email-notice.tsx'
import { Card } from '#components/ui/card.tsx'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { env } from '#lib/env'
import { currentFormDraft, currentSentForm } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = async ({ searchParams }: PageProps<'/subscribe'>): Promise<Metadata> => ({
  title: titleWithResult(
    (await searchParams).said === 'sent' ? t('Check your email') : null,
    t('Invite me to future events'),
  ),
  description: t('An invitation to each event. Organizers may also send its topics, changes or other news.'),
  alternates: { canonical: paths.subscribe() },
})

export default async function SubscribePage({ searchParams }: PageProps<'/subscribe'>): Promise<ReactNode> {
  // Such a site has no subscribe form. Links to it, also in earlier emails, lead to a member's own switch.
  if (isMembersOnly(await currentSite())) redirect(paths.invitationSettings())

  const { said, draft } = await searchParams
  const formDraft = await currentFormDraft('subscribe', draft)
  const sent = said === 'sent' && !formDraft
  return (
    <Page width="narrow">
      <PageHeader
        title={t('Invite me to future events')}
        lead={t('An invitation to each event. Organizers may also send its topics, changes or other news.')}
      />
      <Card tone="act" as="section">
        <EmailOutageNotice className="mb-4" />
        {sent ? (
          <CheckYourEmailNotice
            mailbox={env().mode === 'local' ? paths.localMail() : null}
            again={paths.subscribe()}
            sentTo={await currentSentForm('subscribe')}
          >
            {t('We sent you a link. Open it and confirm, and you’re on the list.')}
          </CheckYourEmailNotice>
        ) : (
          <SubscribeForm source="page" draft={formDraft} />
        )}
      </Card>
    </Page>
  )
}
