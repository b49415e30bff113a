import type { ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { outcomes } from '#domains/import/planned-item-types'
import {
  type ColumnChoice,
  columnKinds,
  columnLabels,
  maxListedRows,
  outcomeLabels,
  type Report,
} from '#domains/import/view'
import { t } from '#lib/translation/t'
import { CollapsibleList, Remarks } from './new-and-skipped-item-lists.tsx'

type Props = { report: Report; chosen: ColumnChoice | undefined; onChange: (columns: ColumnChoice) => void }

/** Dropdowns to pick the columns that hold the email address, name and status. */
export function ColumnMappingFields({ report: { headers, columns }, chosen, onChange }: Props): ReactNode {
  if (headers.length === 0) return null
  const numbered = headers.map((header, at) => ({ header, column: at + 1 }))
  return (
    <fieldset className="grid min-w-0 grid-cols-2 gap-3 md:grid-cols-4">
      <legend className="mb-2 text-muted">{t('Check which column is what.')}</legend>
      {columnKinds.map((kind) => (
        <Select
          key={kind}
          name={kind}
          label={columnLabels()[kind]}
          className="truncate"
          value={chosen?.[kind] ?? columns[kind]}
          onChange={({ target }) => onChange({ ...chosen, [kind]: Number(target.value) })}
        >
          {kind === 'email' ? null : <option value={0}>{t('None')}</option>}
          {numbered.map(({ header, column }) => (
            <option key={column} value={column}>
              {header || t('Column {column}', { column })}
            </option>
          ))}
        </Select>
      ))}
    </fieldset>
  )
}

export function PeopleByImportResult({ report: { counts, rows, problems } }: { report: Report }): ReactNode {
  const keyed = rows.map((row, key) => ({ ...row, key }))
  // The last problems repeat the unusable rows, which have a list of their own. A person's row shows their words.
  const aboutLines = problems
    .slice(0, problems.length - counts.unusable)
    .filter(({ line, isBesideAddress }) => line !== null && !isBesideAddress)
  return (
    <div className="grid gap-2">
      {problems.map(({ line, message }) =>
        line === null ? (
          <Notice key={message} tone="warning">
            {message}
          </Notice>
        ) : null,
      )}
      <Remarks problems={aboutLines} open />
      {outcomes
        .filter((outcome) => counts[outcome] > 0)
        .map((outcome) => (
          <CollapsibleList
            key={outcome}
            title={outcomeLabels()[outcome]}
            count={counts[outcome]}
            open={outcome === 'new' || outcome === 'unusable'}
          >
            {keyed
              .filter((row) => row.outcome === outcome)
              .map(({ key, line, name, email, note, words }) => (
                <li key={key} className="flex gap-3">
                  <span className="min-w-14 shrink-0 text-muted">{t('Line {line}', { line })}</span>
                  <span className="flex min-w-0 flex-wrap gap-x-3 wrap-anywhere">
                    {name ? <bdi className="font-semibold">{name}</bdi> : null}
                    {email ? <span>{email}</span> : null}
                    {note ? <span className="text-muted">{note}</span> : null}
                    {words ? (
                      <q dir="auto" className="text-muted">
                        {words}
                      </q>
                    ) : null}
                  </span>
                </li>
              ))}
            {counts[outcome] > maxListedRows ? (
              <li className="text-muted">{t('These are the first {count}.', { count: maxListedRows })}</li>
            ) : null}
          </CollapsibleList>
        ))}
    </div>
  )
}
