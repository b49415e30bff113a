import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { brokenLinkPage } from '#app/_shared/guard'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { reminderSwitchTexts } from '#components/people/reminder-switch-texts.ts'
import { Card } from '#components/ui/card.tsx'
import { OnOffSwitch } from '#components/ui/form/on-off-switch.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { getReminderLinkPageData } from '#domains/people/account/queries-reminder-link'
import { currentSite } from '#domains/site/cached-settings'
import { currentFormDraft } from '#lib/http/current-request'
import { setTokenPagePrivacyHeaders } from '#lib/http/request-context'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({ title: t('Choose which emails you get') })

/** The switch for reminders and thank-yous, without a sign-in. Opening the page changes nothing, as email scanners open it too. */
export default async function RemindersPage({
  params,
  searchParams,
}: PageProps<'/reminders/[token]'>): Promise<ReactNode> {
  setTokenPagePrivacyHeaders()
  const { token } = await params
  const [link, site] = await Promise.all([getReminderLinkPageData(token), currentSite()])
  if (!link)
    return brokenLinkPage({
      lead: t('Use the link in a newer email, or choose your emails in Settings.'),
      next: { href: paths.reminderSettings(), label: t('Open Settings') },
    })

  const query = await searchParams
  const draft = await currentFormDraft('reminders', query.draft)
  const saved = link.wantsReminders ? t('Reminders and thank-yous are on.') : t('Reminders and thank-yous are off.')

  return (
    <Page width="narrow">
      <PageHeader
        kicker={site.name}
        title={t('Choose which emails you get')}
        lead={t('This is for the email address that got this link.')}
      />
      <Card tone="act">
        <form method="post" action={paths.api.reminders(token)} className="grid gap-5">
          <FormErrors failure={draft?.failure} />
          <OnOffSwitch isOn={link.wantsReminders} autoFocus={query.said === 'saved'} {...reminderSwitchTexts()} />
          {query.said === 'saved' ? <Notice tone="success">{saved}</Notice> : null}
        </form>
      </Card>
      <p className="mt-6 text-muted">
        {tRich('For invitations and news, <link>open Settings</link>.', {
          link: <a href={paths.invitationSettings()} className="text-link" />,
        })}
      </p>
    </Page>
  )
}
