import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { answerQuestion } from '#app/organize/actions'
import { DirectionsNotice } from '#app/organize/directions-notice.tsx'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { OrganizePage } from '#app/organize/organize-frame.tsx'
import { EndSeriesForm } from '#components/events/series/end-series-form.tsx'
import { PublishSeriesDraftsNotice } from '#components/events/series/publish-drafts-notice.tsx'
import { RenumberNotice } from '#components/events/series/renumber-notice.tsx'
import { ResumeNotice } from '#components/events/series/resume-notice.tsx'
import { SeriesDates } from '#components/events/series/series-dates.tsx'
import { SeriesForm } from '#components/events/series/series-form.tsx'
import { privacyToFormValues, seriesToFormValues } from '#components/events/series/series-form-values.ts'
import { describeSeriesPrivacy } from '#components/events/series/series-privacy.tsx'
import { StillMeetingNotice } from '#components/events/series/still-meeting.tsx'
import { TakeBreakForm } from '#components/events/series/take-break-form.tsx'
import { PageHeader, Section } from '#components/layout/page.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { openToAllText } from '#components/site/event-privacy-text.ts'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { previewBreak, previewResume } from '#domains/events/breaks/queries'
import { getCoverAndVenue } from '#domains/events/changes/cover-venue'
import { describePattern, patternOf } from '#domains/events/recurrence/rules'
import { seriesName } from '#domains/events/recurrence/rules-titles'
import { getModeration } from '#domains/events/roles/queries'
import { getSeriesForOrganizer, previewRenumbering } from '#domains/events/series/queries'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { paths } from '#lib/paths'
import { formatDay } from '#lib/time/date-format'
import { zoneOptions } from '#lib/time/zone-input'
import { t } from '#lib/translation/t'
import { end, publish, remove, renumber, restore, resume, saveSeries, skip, takeBreak } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: series'), robots: { index: false } })

export default async function SeriesPage({
  params,
  searchParams,
}: PageProps<'/organize/series/[id]'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeSeries(id))
  const found = await getSeriesForOrganizer(actor, id)
  if (!found.ok) return refusedPage(found.failure)
  const series = found.value
  const moderation = await getModeration(
    actor,
    series.dates.flatMap(({ event }) => event?.id ?? []),
  )
  const { done, at, directions } = await searchParams
  const pattern = patternOf(series.rule)
  const rhythm = describePattern(pattern)
  const lead = pattern.until
    ? t('{rhythm}, until {day}.', { rhythm, day: formatDay(new Date(pattern.until), 'UTC') })
    : `${rhythm}.`
  const settings =
    describeSeriesPrivacy(privacyToFormValues(series.privacy)) || openToAllText(isMembersOnly(await currentSite()))
  const { activity } = series
  const ifBreak = await previewBreak(actor, series)
  const renumbering = await previewRenumbering(actor, series)
  const goesOn = activity === 'running' || activity === 'on-break'

  return (
    <OrganizePage active="events" help="series" className="group/organize">
      <SuccessNotice done={done} />
      <PageHeader
        kicker={t('Series')}
        title={seriesName(series.title)}
        lead={
          <>
            {lead} <span className="block">{t('Board privacy: {settings}', { settings })}</span>
          </>
        }
      />
      <DirectionsNotice directions={directions} place={series.place} savedId={id} />
      {activity === 'quiet' ? (
        <StillMeetingNotice series={{ id, name: seriesName(series.title), ifBreak }} answer={answerQuestion} />
      ) : null}
      {goesOn && series.break ? (
        <ResumeNotice
          days={series.break}
          hasBegun={activity === 'on-break'}
          seriesId={id}
          nextDates={await previewResume(series)}
          hasCanceledDates={series.dates.some(({ event }) => event?.status === 'cancelled')}
          resume={resume}
        />
      ) : null}
      <Section title={t('Upcoming dates')}>
        {renumbering ? <RenumberNotice seriesId={id} emails={renumbering.emails} renumber={renumber} /> : null}
        <PublishSeriesDraftsNotice seriesId={id} dates={series.dates} publish={publish} />
        <SeriesDates
          seriesId={id}
          dates={series.dates}
          moderation={moderation}
          now={new Date()}
          skip={skip}
          restore={restore}
          hasEnded={activity === 'ended'}
        />
        {goesOn ? (
          <div className="mt-6 -mb-4">
            <TakeBreakForm
              who={actor.id}
              key={String(at)}
              action={takeBreak}
              seriesId={id}
              saved={series.break}
              withoutDays={ifBreak}
            />
          </div>
        ) : null}
        {series.dates.some(({ event }) => event && event.status !== 'cancelled') || !pattern.until ? (
          <div className="mt-6">
            <EndSeriesForm who={actor.id} key={String(at)} action={end} seriesId={id} />
          </div>
        ) : null}
      </Section>
      <Section title={t('Edit series')}>
        <p className="mb-6 max-w-[46rem] text-muted">
          {t('Upcoming events change with the series. What you changed on one event stays as it is.')}
        </p>
        <SeriesForm
          key={String(at)}
          who={actor.id}
          action={saveSeries}
          values={seriesToFormValues(series)}
          extras={await getCoverAndVenue(actor, { of: 'series', id }, series.place)}
          zones={zoneOptions()}
          button={t('Save series')}
        />
      </Section>
      {series.hasRsvps ? null : (
        <SingleButtonForm action={remove} fields={{ id }} className="mt-12 grid justify-items-start gap-3">
          <ConfirmButton
            variant="secondary"
            question={t('Delete this series?')}
            text={t(
              'Its upcoming events are deleted too, except those with their own text, topics, roles, or emails. You can’t undo this.',
            )}
            yes={t('Delete series')}
          >
            {t('Delete series')}
          </ConfirmButton>
        </SingleButtonForm>
      )}
    </OrganizePage>
  )
}
