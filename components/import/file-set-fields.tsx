import { ChevronDown } from 'lucide'
import type { ReactNode } from 'react'
import { Select } from '#components/ui/field.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { Fact, TextKind } from '#domains/import/planned-item-types'
import type { ImportOptions } from '#domains/import/schema'
import type { Report, SetRow } from '#domains/import/view'
import { perLanguage } from '#lib/language'
import { formatNumber, withLabel } from '#lib/text/wording'
import { formatLocalDay } from '#lib/time/local-format'
import { t } from '#lib/translation/t'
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

/** The choice that reads each file of a set as its own kind. */
const asGuessed = 'guess'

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
  const { path, count, kinds, notesOf, weekday, isKindUncertain } = set
  const { as = [], skip = [] } = options
  const chosenKind = skip.includes(path) ? '' : as.findLast((one) => one.path === path)?.kind
  const isMixed = kinds.length > 1
  const kind = chosenKind ?? set.kind ?? ''
  const chooseKind = (chosen: string) =>
    onChange({
      // The set's choice goes before those for single files, which then win.
      as: [
        ...as.filter((one) => one.path === ''),
        ...(chosen && chosen !== asGuessed ? [{ path, kind: chosen as TextKind }] : []),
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
            {isMixed ? (
              <span className="block">
                {kinds.map((one) => withLabel(kindLabels()[one.kind], formatNumber(one.count))).join(' · ')}
              </span>
            ) : null}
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
            value={chosenKind ?? (isMixed ? asGuessed : kind)}
            onChange={({ target }) => chooseKind(target.value)}
          >
            {isMixed || chosenKind !== undefined ? <option value={asGuessed}>{t('As we guessed')}</option> : null}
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

function chosenSourceOf({ from = [] }: ImportOptions, path: string, fact: Fact): string | undefined {
  return from.find((one) => one.path === path && one.fact === fact)?.source
}

/** The option `from` with this choice. An empty `source` returns to the guess. */
function withSource({ from = [] }: ImportOptions, path: string, fact: Fact, source: string): ImportOptions {
  const others = from.filter((one) => one.path !== path || one.fact !== fact)

  return { from: source ? [...others, { path, fact, source }] : others }
}

function SourceFields({ set, id, options, onChange }: Props & { set: SetRow; id: string }): ReactNode {
  const chosen = (fact: Fact) => chosenSourceOf(options, set.path, fact)
  const choose = (fact: Fact, source: string) => onChange(withSource(options, set.path, fact, source))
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
          {set.facts.map(({ fact, source: used, options: sources }) => (
            <Select
              key={fact}
              name={`${id}-${fact}`}
              label={factNames()[fact]}
              hint={sources.find(({ source }) => source === used)?.examples.join(' · ')}
              value={chosen(fact) ?? ''}
              onChange={({ target }) => choose(fact, target.value)}
            >
              <option value="">
                {used && !chosen(fact) ? t('{source} (our guess)', { source: labelOfSource(used) }) : t('Our guess')}
              </option>
              {sources.map(({ source, count, examples }) => (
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
    </div>
  )
}

/** A choice of the day for each file that names more than one, in a set or not. */
export function DayChoiceFields({ report, options, onChange }: Props & { report: Report }): ReactNode {
  const { disagreements } = report
  if (disagreements.length === 0) return null

  return (
    <CollapsibleList title={t('Files that name two days')} count={disagreements.length} open>
      {disagreements.map(({ file, source: used, options: days }, at) => (
        <li key={file}>
          <Select
            name={`day-${at}`}
            label={file}
            value={chosenSourceOf(options, file, 'day') ?? used}
            onChange={({ target }) => onChange(withSource(options, file, 'day', target.value))}
          >
            {days
              .toSorted((a, b) => a.day.localeCompare(b.day))
              .map(({ source, day }) => (
                <option key={source} value={source}>
                  {withLabel(formatLocalDay(new Date(day)), labelOfSource(source))}
                </option>
              ))}
          </Select>
        </li>
      ))}
    </CollapsibleList>
  )
}
