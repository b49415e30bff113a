import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { EventsWithOpenRoles } from '#components/events/roles/events-with-open-roles.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { GetInvolvedCards } from '#components/people/offers/get-involved-cards.tsx'
import { WantedTalks } from '#components/people/offers/wanted-talks.tsx'
import { EditSiteTextLink } from '#components/site/edit-site-text-link.tsx'
import { SiteMarkdown } from '#components/site/site-markdown.tsx'
import { getEventsWithOpenRoles } from '#domains/events/roles/queries'
import { getRequestedTalkTopics } from '#domains/people/offers/queries'
import { getSiteTextsWithResolvedLinks } from '#domains/resources/mentions/queries'
import { currentSite } from '#domains/site/cached-settings'
import { mayEditSite } from '#domains/site/policy'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({
  title: t('Get involved'),
  description: t('Volunteer, give a talk, or lend a room: three ways to pitch in.'),
  alternates: { canonical: paths.getInvolved() },
})

export default async function GetInvolvedPage(): Promise<ReactNode> {
  const actor = await currentActor()
  const [site, texts, wanted] = await Promise.all([
    currentSite(),
    getSiteTextsWithResolvedLinks(actor),
    getEventsWithOpenRoles(),
  ])
  const hasCall = texts.call.markdown !== ''

  return (
    <Page>
      <PageHeader
        kicker={site.name}
        title={t('Get involved')}
        lead={hasCall ? null : t('This community runs on the people who show up. Here are three ways to pitch in.')}
        actions={mayEditSite(actor) ? <EditSiteTextLink text="call" /> : null}
      />
      {hasCall ? (
        <div className="-mt-4 mb-8 sm:mb-10">
          <SiteMarkdown text={texts.call} under={1} />
        </div>
      ) : null}
      <GetInvolvedCards />
      <EventsWithOpenRoles events={wanted} />
      <WantedTalks topics={await getRequestedTalkTopics()} />
    </Page>
  )
}
