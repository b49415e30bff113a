import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { forbiddenPage } from '#app/organize/error-pages.tsx'
import { OrganizePage } from '#app/organize/organize-frame.tsx'
import { EmbedSnippetsSection } from '#components/events/embed-snippets-section.tsx'
import { BackupSection } from '#components/health/backup-section.tsx'
import { PageHeader } from '#components/layout/page.tsx'
import { IgnoredDomainsNotice } from '#components/site/ignored-domains-notice.tsx'
import { SettingsForm } from '#components/site/settings-form.tsx'
import { settingsFormValuesOf } from '#components/site/settings-form-values.ts'
import { FlashMessage } from '#components/ui/flash-message.tsx'
import { getBackupStatus } from '#domains/health/queries'
import { countMembers } from '#domains/people/person/membership'
import { currentSite } from '#domains/site/cached-settings'
import { mayEditSite } from '#domains/site/policy'
import { getMemberDomains, getSiteTexts } from '#domains/site/queries'
import { isMembersOnly } from '#domains/site/view'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { zoneOptions } from '#lib/time/zone-input'
import { t } from '#lib/translation/t'
import { saveSettings } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: site settings'), robots: { index: false } })

export default async function SiteSettingsPage({ searchParams }: PageProps<'/organize/settings'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organizeSettings())
  if (!mayEditSite(actor)) return forbiddenPage(t('Only organizers can change site settings.'))
  const { done, at } = await searchParams
  const [site, texts, backups] = await Promise.all([currentSite(), getSiteTexts(), getBackupStatus(actor)])
  const [memberDomains, memberCount] = await Promise.all([getMemberDomains(actor), countMembers(actor)])
  const since = String(at)
  return (
    <OrganizePage active="settings">
      {done === 'saved' ? (
        <FlashMessage key={since} title={t('Saved. It’s live on every page.')} className="mb-8" />
      ) : null}
      <PageHeader title={t('Site settings')} />
      {isMembersOnly(site) ? <IgnoredDomainsNotice domains={memberDomains.ignored} /> : null}
      <SettingsForm
        key={`form-${since}`}
        who={actor.id}
        action={saveSettings}
        values={settingsFormValuesOf(site, texts, memberDomains.admitted)}
        zones={zoneOptions()}
        logoVersion={site.logoVersion}
        access={site.access}
        memberCount={memberCount}
      />
      <div className="mt-12 max-w-[46rem] border-line border-b">
        {isMembersOnly(site) ? null : <EmbedSnippetsSection name={site.name} siteUrl={env().siteUrl} />}
        <BackupSection {...backups} zone={site.timeZone} />
      </div>
    </OrganizePage>
  )
}
