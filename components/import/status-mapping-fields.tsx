import { type ReactNode, useId } from 'react'
import { Checkbox, Select } from '#components/ui/field.tsx'
import type { Meaning } from '#domains/import/planned-item-types'
import {
  anyDate,
  anyOther,
  formatPeopleCount,
  type StatusColumn,
  type StatusDecision,
  type StatusValue,
} from '#domains/import/view'
import { perLanguage } from '#lib/language'
import { t, tIn } from '#lib/translation/t'

const others = perLanguage(() => ({ unconfirmed: t('Only if asked first'), no: t('Leave out') }))
const subscriberLabels = perLanguage(() => ({ yes: tIn('verb', 'Import'), ...others() }))
const guestLabels = perLanguage(() => ({
  yes: t('Going'),
  waitlist: t('Waitlist'),
  'to-approve': t('To approve'),
  ...others(),
}))

const valueLabels = perLanguage(
  () =>
    new Map([
      ['', tIn('cell', 'Empty')],
      [anyDate, t('A date')],
      [anyOther, t('Anything else')],
    ]),
)

const hasUnknown = ({ values }: StatusColumn) => values.some(({ known }) => !known)

/** Among unclear lines, the empty value stands for everyone else. */
const valuesToShow = ({ values, needsAnswerForEach }: StatusColumn) =>
  needsAnswerForEach ? values.filter(({ value }) => value) : values

type Props = {
  columns: StatusColumn[]
  decisions: StatusDecision[] | undefined
  forGuests: boolean
  onChange: (decisions: StatusDecision[]) => void
}

/** Maps each value in a spreadsheet's status columns to an outcome, such as "Import" or "Leave out". */
export function StatusMappingFields({ columns, decisions = [], forGuests, onChange }: Props): ReactNode {
  const id = useId()
  if (columns.length === 0) return null
  const open = columns.filter(hasUnknown)
  const decided = (column: number, value?: string) =>
    decisions.find((one) => one.column === column && one.value === value)?.means
  const decide = (places: Omit<StatusDecision, 'means'>[], means: Meaning | '') =>
    onChange([
      ...decisions.filter((one) => !places.some(({ column, value }) => one.column === column && one.value === value)),
      ...(means ? places.map((place) => ({ ...place, means })) : []),
    ])
  // Prefer the organizer's choice to the server's report, so that the choice shows before the next preview arrives.
  const chosen = (column: number, { value, known, means }: StatusValue) =>
    decided(column, value) ?? (known ? means : decided(column)) ?? ''
  const acceptAll = (name: string, label: string, some: StatusColumn[]) => (
    <Checkbox
      name={name}
      label={label}
      checked={some.every(({ column }) => decided(column))}
      onChange={({ target }) =>
        decide(
          some.map(({ column }) => ({ column })),
          target.checked ? 'yes' : '',
        )
      }
    />
  )
  return (
    <section aria-labelledby={id} className="grid min-w-0 gap-3">
      <div>
        <h3 id={id} className="field-label">
          {forGuests ? t('Who is coming?') : t('Who wants your emails?')}
        </h3>
        <p className="field-hint">
          {open.length > 0
            ? t('Some values could mean no. We leave those people out until you decide.')
            : t('Check what each value means.')}
        </p>
      </div>
      {open.length > 1 && !open.some((one) => one.needsAnswerForEach)
        ? acceptAll('accept-all', t('Import everyone with an unknown value'), open)
        : null}
      {[...open, ...columns.filter((one) => !hasUnknown(one))].map((one) => (
        <div key={one.column} className="card card-small min-w-0">
          <fieldset className="grid min-w-0 gap-3">
            <legend className="mb-3 font-semibold wrap-anywhere">
              <bdi>{one.header || t('Column {column}', { column: one.column })}</bdi>
            </legend>
            <div className="grid items-end gap-3 sm:grid-cols-2 md:grid-cols-3">
              {valuesToShow(one).map((value, at) => (
                <Select
                  key={value.value}
                  name={`meaning-${one.column}-${at}`}
                  label={
                    <span className="wrap-anywhere">
                      <bdi>
                        {valueLabels().get(value.value) ?? (one.needsAnswerForEach ? value.value : `“${value.value}”`)}
                      </bdi>{' '}
                      <span className="font-normal whitespace-nowrap text-muted">{formatPeopleCount(value.count)}</span>
                    </span>
                  }
                  value={chosen(one.column, value)}
                  onChange={({ target }) =>
                    decide([{ column: one.column, value: value.value }], target.value as Meaning | '')
                  }
                >
                  {value.known || decided(one.column) ? null : <option value="">{t('Not decided')}</option>}
                  {Object.entries(forGuests ? guestLabels() : subscriberLabels()).map(([means, label]) => (
                    <option key={means} value={means}>
                      {label}
                    </option>
                  ))}
                </Select>
              ))}
            </div>
            {one.needsAnswerForEach ? (
              <p className="field-hint">{t('We can’t tell if these people said no. Choose for each group.')}</p>
            ) : null}
            {hasUnknown(one) && !one.needsAnswerForEach
              ? acceptAll(
                  `accept-${one.column}`,
                  one.values.some(({ known, means }) => known && means !== 'yes')
                    ? t('Import those with an unknown value')
                    : t('This column doesn’t matter'),
                  [one],
                )
              : null}
          </fieldset>
        </div>
      ))}
    </section>
  )
}
