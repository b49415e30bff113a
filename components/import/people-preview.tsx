import type { ReactNode } from 'react'
import { SendingForecastNotice } from '#components/mail/sending-forecast-notice.tsx'
import { Select } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { ImportOptions } from '#domains/import/schema'
import type { Report } from '#domains/import/view'
import { forecastSending, type ListBacklog } from '#domains/mail/rules-daily-limit'
import { t } from '#lib/translation/t'
import { ColumnMappingFields, PeopleByImportResult } from './column-mapping-and-results.tsx'
import { ConsentFields } from './email-consent-fields.tsx'
import { StatusMappingFields } from './status-mapping-fields.tsx'

type Props = {
  report: Report
  options: ImportOptions
  errors: Record<string, string[]> | undefined
  separateSeats: boolean
  backlog: ListBacklog | null
  rsvpsCloseAt: Date | null
  onChange: (part: ImportOptions) => void
  onText: (part: ImportOptions) => void
}

/** Both `onChange` and `onText` update the options, but only `onChange` requests a new preview. */
export function PeoplePreview({
  report,
  options,
  errors,
  separateSeats,
  backlog,
  rsvpsCloseAt,
  onChange,
  onText,
}: Props): ReactNode {
  const canAsk = report.statusColumns.some(({ values }) => values.some(({ means }) => means === 'unconfirmed'))
  return (
    <>
      <ColumnMappingFields
        report={report}
        chosen={options.columns}
        onChange={(columns) => onChange({ columns, meanings: undefined })}
      />
      <StatusMappingFields
        columns={report.statusColumns}
        decisions={options.meanings}
        forGuests={options.eventId !== undefined}
        onChange={(meanings) => onChange({ meanings })}
      />
      {separateSeats ? (
        <Select
          name="mode"
          label={t('How do they join?')}
          value={options.mode ?? 'in-person'}
          onChange={({ target }) => onChange({ mode: target.value as ImportOptions['mode'] })}
        >
          <option value="in-person">{t('In person')}</option>
          <option value="online">{t('Online')}</option>
        </Select>
      ) : null}
      <PeopleByImportResult report={report} />
      {report.counts.new > 0 || options.consent || canAsk ? (
        <ConsentFields
          options={options}
          errors={errors}
          onConsent={(consent) => onChange({ consent })}
          onText={onText}
        />
      ) : null}
      {options.consent === 'ask' ? (
        <SendingForecastNotice forecast={forecastSending(backlog, { count: report.counts.new, rsvpsCloseAt })} />
      ) : null}
      {report.counts.new + report.undecided === 0 ? <Notice title={t('There’s no one new in this list.')} /> : null}
    </>
  )
}
