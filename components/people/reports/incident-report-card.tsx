'use client'

import type { ReactNode } from 'react'
import { Badge } from '#components/ui/badge.tsx'
import { Card } from '#components/ui/card.tsx'
import { TextArea } from '#components/ui/field.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { mailtoLink } from '#components/ui/mailto.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import type { ReportView } from '#domains/people/conduct-reports'
import { t, tIn } from '#lib/translation/t'

type Props = {
  /** The signed-in organizer's id, under which the unsaved draft is stored. */
  who: string
  report: ReportView
  /** When the report came in, formatted by the server. */
  time: ReactNode
  save: FormAction
}

export function IncidentReportCard({ who, report, time, save }: Props): ReactNode {
  const scope = `report-${report.id}`
  const { state, failure, submit, field, typed } = useForm(save, {
    scope,
    defaults: (result) => (result.failure ? result.values : { note: report.note, revision: String(report.revision) }),
  })
  return (
    <Card as="article" tone={report.closedAt ? 'faded' : 'plain'} className="grid gap-4">
      <header className="flex flex-wrap items-baseline justify-between gap-x-6 gap-y-1">
        <h2 className="heading text-lead">{time}</h2>
        <Badge tone={report.closedAt ? 'quiet' : 'now'}>
          {report.closedAt ? tIn('status', 'closed') : tIn('status', 'open')}
        </Badge>
      </header>
      <p dir="auto" className="whitespace-pre-wrap wrap-anywhere">
        {report.what}
      </p>
      {report.place ? (
        <p dir="auto" className="fact text-muted wrap-anywhere">
          {report.place}
        </p>
      ) : null}
      <p className="text-muted wrap-anywhere">
        {report.contact
          ? tRich('Reply to {email}', { email: <a href={mailtoLink(report.contact)}>{report.contact}</a> })
          : t('Sent without an email address, so you can’t reply.')}
      </p>
      <form action={submit} className="grid gap-4 border-line border-t pt-4">
        <UnsavedDraft who={who} name={`report ${report.id}`} answer={state} />
        <FormErrors failure={failure} scope={scope} />
        <input type="hidden" name="id" value={report.id} />
        <input key={typed.revision} type="hidden" name="revision" value={typed.revision} readOnly />
        <TextArea
          key={`note-${typed.note}`}
          {...field('note')}
          label={t('Note')}
          optional
          hint={t('Only organizers see this. Who talked to whom, and what did you decide?')}
          rows={3}
        />
        <div className="flex flex-wrap gap-3">
          <SubmitButton name="state" value={report.closedAt ? 'closed' : 'open'} variant="secondary">
            {t('Save note')}
          </SubmitButton>
          <SubmitButton
            name="state"
            value={report.closedAt ? 'open' : 'closed'}
            variant={report.closedAt ? 'secondary' : 'primary'}
          >
            {report.closedAt ? t('Save and reopen') : t('Save and close')}
          </SubmitButton>
        </div>
      </form>
    </Card>
  )
}
