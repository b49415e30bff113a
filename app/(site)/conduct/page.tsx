import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { Page, PageHeader, Section } from '#components/layout/page.tsx'
import { IncidentReportForm } from '#components/people/reports/incident-report-form.tsx'
import { SiteMarkdown } from '#components/site/site-markdown.tsx'
import { Card } from '#components/ui/card.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { countReportReaders } from '#domains/people/conduct-reports'
import { getSiteTextsWithResolvedLinks } from '#domains/resources/mentions/queries'
import { currentActor, currentFormDraft } from '#lib/http/current-request'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({
  title: t('Code of conduct'),
  description: t('What we expect from everyone, what we don’t accept, and how to report it.'),
  alternates: { canonical: paths.conduct() },
})

export default async function ConductPage({ searchParams }: PageProps<'/conduct'>): Promise<ReactNode> {
  const actor = await currentActor()
  const { draft: id, sent } = await searchParams
  const [texts, readers, draft] = await Promise.all([
    getSiteTextsWithResolvedLinks(actor),
    countReportReaders(),
    currentFormDraft('report', id),
  ])
  return (
    <Page width="text">
      <PageHeader title={t('Code of conduct')} />
      <SiteMarkdown text={texts.conduct} under={1} />
      <Section id="report" title={t('Report something')}>
        {sent && !draft ? (
          <Notice tone="success" title={t('The organizers have your report.')}>
            <p>
              {t(
                'If you left an email address, they’ll write to you. If someone is in danger right now, call for help first.',
              )}
            </p>
          </Notice>
        ) : (
          <>
            <p className="mb-6 max-w-[44rem] text-muted">
              {whoReadsReportsText(readers)} {t('We don’t record who was signed in.')}
            </p>
            <Card>
              <IncidentReportForm draft={draft} />
            </Card>
          </>
        )}
      </Section>
    </Page>
  )
}

function whoReadsReportsText(readers: number): string {
  if (readers === 0) return t('No one runs this site yet, so no one would read your report.')
  return readers === 1
    ? t(
        'Only the person who runs this site reads your report. Is it about them? Then talk to someone you trust instead. They get an email that a report came in, but not what it says.',
      )
    : t(
        'All {readers} organizers can read your report, and no one else. Is it about one of them? Then talk to another one you trust instead. They get an email that a report came in, but not what it says.',
        { readers },
      )
}
