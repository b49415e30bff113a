import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { BreakPreview, QuietSeries } from '#domains/events/breaks/queries'
import { quietSeriesText } from '#domains/events/breaks/view'
import { joinWithAnd, withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'

/** Asks a signed-in organizer about a quiet series. */
export function StillMeetingNotice({ series, answer }: { series: QuietSeries; answer: FormAction }): ReactNode {
  return (
    <Notice tone="warning" title={t('Are you still meeting?')} className="mt-3 mb-5">
      <SingleButtonForm action={answer} fields={{ id: series.id }} className="grid max-w-[46rem] gap-3">
        <p className="wrap-anywhere">
          <bdi>{withLabel(series.name, '')}</bdi>
          {quietSeriesText()}
        </p>
        <BreakEffects preview={series.ifBreak} />
        <StillMeetingButtons />
      </SingleButtonForm>
    </Notice>
  )
}

export function StillMeetingButtons(): ReactNode {
  return (
    <div className="flex flex-wrap gap-3">
      <SubmitButton name="answer" value="carry-on">
        {t('Carry on')}
      </SubmitButton>
      <SubmitButton name="answer" value="take-break" variant="secondary">
        {t('Take a break')}
      </SubmitButton>
    </div>
  )
}

/** What Take a break does. It stands above the button, which asks no further question. */
export function BreakEffects({
  preview: { skipped, canceled, readers, invited },
}: {
  preview: BreakPreview
}): ReactNode {
  const invitedPeople =
    invited > 0 && t('{count, plural, one {# invited person} other {# invited people}}', { count: invited })
  const emailed = [readers, invitedPeople].filter((group) => typeof group === 'string')

  return (
    <div className="grid gap-1">
      <p>{t('A break lasts until you resume. Regulars and subscribers stay.')}</p>
      <ul className="list-disc ps-5 empty:hidden">
        {skipped.length > 0 ? <li>{t('It skips {days}.', { days: joinWithAnd(skipped) })}</li> : null}
        {canceled.length > 0 ? <li>{t('It cancels {days}.', { days: joinWithAnd(canceled) })}</li> : null}
        {emailed.length > 0 ? <li>{t('We email {people}.', { people: joinWithAnd(emailed) })}</li> : null}
      </ul>
    </div>
  )
}
