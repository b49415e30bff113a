import { ChevronDown } from 'lucide'
import type { ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { formatDay } from '#lib/date-format'
import type { Fact, TextKind } from '#lib/import/planned-item-types'
import type { ImportOptions } from '#lib/import/schema'
import type { Report, SetRow } from '#lib/import/view'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import { withLabel } from '#lib/wording'
import { CollapsibleList } from './new-and-skipped-item-lists.tsx'

type Props = { options: ImportOptions; onChange: (part: ImportOptions) => void }

const kindLabels = perLanguage(
  (): Record<TextKind, string> => ({
    notes: t('Meetings'),
    page: t('Library pages'),
    links: t('Lists of links'),
    community: t('About the community'),
    topic: t('Topic pages'),
  }),
)
const factNames = perLanguage(
  (): Record<Fact, string> => ({ day: t('Day'), time: t('Time'), title: t('Title'), place: t('Place') }),
)
const usualWeekdayLabels = perLanguage(() => [
  t('mostly Sundays'),
  t('mostly Mondays'),
  t('mostly Tuesdays'),
  t('mostly Wednesdays'),
  t('mostly Thursdays'),
  t('mostly Fridays'),
  t('mostly Saturdays'),
])
const maxOpenSets = 3

function labelOfSource(source: string): string {
  const [kind = '', name = ''] = source.split(/:(.*)/)
  const labels: Record<string, string> = {
    name: t('File name'),
    title: t('Title'),
    subtitle: t('Second heading'),
    text: t('First date in the text'),
    none: t('None'),
    field: t('Field “{name}”', { name }),
    label: t('Line “{name}”', { name }),
    heading: t('Under “{name}”', { name }),
  }
  return labels[kind] ?? source
}

/** Whether an entry of `skip` names a set. The server applies these in a preview, and the page applies the others. */
export const isSetOf = (report: Report | undefined, name: string): boolean =>
  report?.sets.some(({ path }) => path === name) ?? false

/** One row for each set of files, largest first, with its kind and the sources of its facts. */
export function FileSetFields({ report, ...props }: Props & { report: Report }): ReactNode {
  const rows = report.sets
    .toSorted((a, b) => b.count - a.count)
    .map((set, at) => <FileSet key={set.path} set={set} id={`set-${at}`} {...props} />)
  if (rows.length === 0) return null
  return (
    <div className="grid gap-2">
      <ul aria-label={t('Sets of files')} className="card card-small grid gap-3">
        {rows.slice(0, maxOpenSets)}
      </ul>
      {rows.length > maxOpenSets ? (
        <CollapsibleList title={t('More sets of files')} count={rows.length - maxOpenSets}>
          {rows.slice(maxOpenSets)}
        </CollapsibleList>
      ) : null}
    </div>
  )
}

function FileSet({ set, id, options, onChange }: Props & { set: SetRow; id: string }): ReactNode {
  const { path, count, notesOf, weekday, isKindUncertain } = set
  const { as = [], skip = [] } = options
  const kind = skip.includes(path) ? '' : (as.findLast((one) => one.path === path)?.kind ?? set.kind ?? '')
  const chooseKind = (chosen: string) =>
    onChange({
      // The set's choice goes before those for single files, which then win.
      as: [
        ...as.filter((one) => one.path === ''),
        ...(chosen ? [{ path, kind: chosen as TextKind }] : []),
        ...as.filter((one) => one.path !== '' && one.path !== path),
      ],
      skip: [...skip.filter((name) => name !== path), ...(chosen ? [] : [path])],
    })
  return (
    <li className="grid min-w-0 gap-2 border-line not-first:border-t not-first:pt-3">
      <div className="grid items-center gap-x-6 gap-y-2 sm:grid-cols-[1fr_15rem]">
        <p className="min-w-0 wrap-anywhere">
          <label htmlFor={id} className="font-semibold">
            <bdi>{path}</bdi>
          </label>
          <span id={`${id}-hint`} className="block text-fine text-muted">
            {t('{count, plural, one {# file} other {# files}}', { count })}
            {weekday === null ? '' : `, ${usualWeekdayLabels()[weekday]}`}
            {isKindUncertain ? (
              <strong className="block text-ink">{t('They have dates. Are they meetings or pages?')}</strong>
            ) : null}
          </span>
        </p>
        <span className="select">
          <select
            id={id}
            aria-describedby={`${id}-hint`}
            className="input"
            value={kind}
            onChange={({ target }) => chooseKind(target.value)}
          >
            {Object.entries(kindLabels()).map(([value, label]) => (
              <option key={value} value={value}>
                {value === 'notes' && notesOf ? t('Notes of those meetings') : label}
              </option>
            ))}
            <option value="">{t('Leave out')}</option>
          </select>
          <Icon of={ChevronDown} />
        </span>
      </div>
      {kind === 'notes' && set.facts.length > 0 ? <SourceFields {...{ set, id, options, onChange }} /> : null}
    </li>
  )
}

function SourceFields({ set, id, options: { from = [] }, onChange }: Props & { set: SetRow; id: string }): ReactNode {
  const chosen = (path: string, fact: Fact) => from.find((one) => one.path === path && one.fact === fact)?.source
  const choose = (path: string, fact: Fact, source: string) =>
    onChange({
      from: [
        ...from.filter((one) => one.path !== path || one.fact !== fact),
        ...(source ? [{ path, fact, source }] : []),
      ],
    })
  const fallbackOf = (fact: Fact) => (fact === 'title' ? t('Title or file name') : t('Not found'))
  return (
    <div className="min-w-0 text-fine">
      <details className="fold">
        <summary>
          <span className="min-w-0 wrap-anywhere">
            {set.facts
              .map(({ fact, source }) =>
                withLabel(factNames()[fact], source ? labelOfSource(source) : fallbackOf(fact)),
              )
              .join(' · ')}
          </span>
        </summary>
        <div className="grid items-start gap-4 py-2 wrap-anywhere sm:grid-cols-2">
          {set.facts.map(({ fact, source: used, options }) => (
            <Select
              key={fact}
              name={`${id}-${fact}`}
              label={factNames()[fact]}
              hint={options.find(({ source }) => source === used)?.examples.join(' · ')}
              value={chosen(set.path, fact) ?? ''}
              onChange={({ target }) => choose(set.path, fact, target.value)}
            >
              <option value="">
                {used && !chosen(set.path, fact)
                  ? t('{source} (our guess)', { source: labelOfSource(used) })
                  : t('Our guess')}
              </option>
              {options.map(({ source, count, examples }) => (
                <option key={source} value={source}>
                  {t('{source}, in {count} of {total}', { source: labelOfSource(source), count, total: set.count })}:{' '}
                  {examples.map((text) => [...text].slice(0, 24).join('')).join(' · ')}
                </option>
              ))}
              {fact === 'day' ? null : (
                <option value="none">{fact === 'title' ? t('Name them after their day') : t('None')}</option>
              )}
            </Select>
          ))}
        </div>
      </details>
      {set.disagreements.length > 0 ? (
        <CollapsibleList title={t('Files that name two days')} count={set.disagreements.length}>
          {set.disagreements.map(({ file, source: used, options }, at) => (
            <li key={file}>
              <Select
                name={`${id}-day-${at}`}
                label={file}
                value={chosen(file, 'day') ?? used}
                onChange={({ target }) => choose(file, 'day', target.value)}
              >
                {options.map(({ source, day }) => (
                  <option key={source} value={source}>
                    {withLabel(formatDay(new Date(day), 'UTC'), labelOfSource(source))}
                  </option>
                ))}
              </Select>
            </li>
          ))}
        </CollapsibleList>
      ) : null}
    </div>
  )
}
