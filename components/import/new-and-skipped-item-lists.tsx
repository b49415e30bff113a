import { lazy, type ReactNode, Suspense, useState } from 'react'
import { outcomes } from '#domains/import/planned-item-types'
import {
  formatFileAndLine,
  formatItemCount,
  itemKinds,
  itemOutcomeLabel,
  maxListedRows,
  type Report,
  type ReportItem,
} from '#domains/import/view'
import { formatNumber, withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'

const ItemText = lazy(() => import('./imported-markdown-preview.tsx'))

type CollapsibleListProps = { title: string; count?: number; open?: boolean; children: ReactNode }

export function CollapsibleList({ title, count, open = false, children }: CollapsibleListProps): ReactNode {
  return (
    <details className="fold fold-head min-w-0" open={open}>
      <summary>
        <strong>{count === undefined ? title : withLabel(title, formatNumber(count))}</strong>
      </summary>
      <ul
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboards need the focus to scroll it
        tabIndex={0}
        aria-label={title}
        className="card card-small mb-2 grid max-h-[70vh] gap-3 overflow-y-auto text-fine wrap-anywhere"
      >
        {children}
      </ul>
    </details>
  )
}

function ItemDetails({ item }: { item: ReportItem }): ReactNode {
  return (
    <span className="block text-muted">
      {[item.detail, item.note].filter(Boolean).join(' · ')}
      <span className="block">{t('From {file}', { file: formatFileAndLine(item) })}</span>
    </span>
  )
}

/** A collapsible preview of an item's texts. Parses Markdown only when opened, as there can be hundreds of items. */
function ItemPreview({ item: { title, texts = [] } }: { item: ReportItem }): ReactNode {
  const [isOpen, setOpen] = useState(false)
  if (texts.length === 0) return null
  return (
    <details className="fold ms-8 min-w-0" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {t('Read it')}
        <span className="sr-only">: {title}</span>
      </summary>
      {isOpen ? (
        <div className="grid gap-4 border-s-2 border-(--soft) ps-4">
          <Suspense fallback={t('Loading…')}>
            {texts.map((text) => (
              <ItemText key={text.label} text={text} />
            ))}
          </Suspense>
        </div>
      ) : null}
    </details>
  )
}

type ItemCheckboxProps = { label: string; checked: boolean; onChange: () => void; item?: ReportItem }

function ItemCheckbox({ label, checked, onChange, item }: ItemCheckboxProps): ReactNode {
  return (
    <li className="min-w-0">
      <label className="checkbox">
        <input type="checkbox" checked={checked} onChange={onChange} />
        <span className="min-w-0">
          <bdi className="font-semibold">{label}</bdi>
          {item ? <ItemDetails item={item} /> : null}
        </span>
      </label>
      {item ? <ItemPreview item={item} /> : null}
    </li>
  )
}

/** Counts the new items of each kind that are still selected. `skip` holds deselected item keys and kind names. */
export function countSelectedItemsByKind({ added, items }: Report, skip: readonly string[] = []): Report['added'] {
  const chosen = { ...added }
  for (const { kind, key, outcome } of items) if (outcome === 'new' && skip.includes(key)) chosen[kind] -= 1
  for (const kind of itemKinds) if (skip.includes(kind)) chosen[kind] = 0
  return chosen
}

function formatChosenCount(chosen: number, count: number, kind: ReportItem['kind']): string {
  return {
    text: t('{chosen} of {count, plural, one {# site text} other {# site texts}}', { chosen, count }),
    series: t('{chosen} of {count, plural, one {# series} other {# series}}', { chosen, count }),
    event: t('{chosen} of {count, plural, one {# event} other {# events}}', { chosen, count }),
    entry: t('{chosen} of {count, plural, one {# page} other {# pages}}', { chosen, count }),
    resource: t('{chosen} of {count, plural, one {# resource} other {# resources}}', { chosen, count }),
    tag: t('{chosen} of {count, plural, one {# tag} other {# tags}}', { chosen, count }),
    topic: t('{chosen} of {count, plural, one {# topic} other {# topics}}', { chosen, count }),
  }[kind]
}

type NewItemsProps = { report: Report; skip: string[] | undefined; onSkip: (skip: string[]) => void }

export function ItemsToImportChecklist({ report, skip = [], onSkip }: NewItemsProps): ReactNode {
  const chosen = countSelectedItemsByKind(report, skip)
  const kinds = itemKinds.filter((kind) => report.added[kind] > 0)
  return kinds.map((kind) => {
    const all = report.added[kind]
    const items = report.items.filter((item) => item.kind === kind && item.outcome === 'new')
    const keys = items.map(({ key }) => key)
    const others = skip.filter((name) => name !== kind && !keys.includes(name))
    const isIn = (key: string) => !skip.includes(kind) && !skip.includes(key)
    const toggle = (key: string) => onSkip([...others, ...keys.filter((one) => isIn(one) === (one === key))])
    return (
      <CollapsibleList
        key={kind}
        title={chosen[kind] < all ? formatChosenCount(chosen[kind], all, kind) : formatItemCount(all, kind)}
        open={kinds.length === 1 && report.sets.length === 0}
      >
        {all > 1 ? (
          <ItemCheckbox
            label={t('All')}
            checked={chosen[kind] === all}
            onChange={() => onSkip(chosen[kind] === all ? [...others, kind] : others)}
          />
        ) : null}
        {items.map((item) => (
          <ItemCheckbox
            key={item.key}
            label={item.title}
            checked={isIn(item.key)}
            onChange={() => toggle(item.key)}
            item={item}
          />
        ))}
        {all > maxListedRows ? (
          <li className="text-muted">{t('These are the first {count}.', { count: maxListedRows })}</li>
        ) : null}
      </CollapsibleList>
    )
  })
}

export function SkippedItemsAndWarnings({ report: { items, counts, problems, sets } }: { report: Report }): ReactNode {
  const rows = items.map((item, at) => ({ item, at }))
  return (
    <>
      {outcomes
        .filter((outcome) => outcome !== 'new' && counts[outcome] > 0)
        .map((outcome) => (
          <CollapsibleList
            key={outcome}
            title={itemOutcomeLabel(outcome)}
            count={counts[outcome]}
            open={outcome === 'unusable' && sets.length === 0}
          >
            {rows
              .filter(({ item }) => item.outcome === outcome)
              .map(({ item, at }) => (
                <li key={at}>
                  <bdi className="font-semibold">{item.title}</bdi>
                  <ItemDetails item={item} />
                </li>
              ))}
          </CollapsibleList>
        ))}
      <Remarks problems={problems} open={sets.length === 0 || problems.length <= 3} />
    </>
  )
}

export function Remarks({ problems, open }: { problems: Report['problems']; open: boolean }): ReactNode {
  if (problems.length === 0) return null
  const remarks = problems.map((problem, at) => ({ problem, at }))
  return (
    <CollapsibleList title={t('Worth a look')} count={problems.length} open={open}>
      {remarks.map(({ problem, at }) => (
        <li key={at}>
          {problem.message}
          {problem.others && problem.others.length > 2 ? (
            <details className="fold text-muted">
              <summary>
                {t('{count, plural, one {{count} time} other {{count} times}}', { count: problem.count ?? 0 })}
              </summary>
              {[problem, ...problem.others].map(formatFileAndLine).join(' · ')}
            </details>
          ) : (
            <span className="block text-muted">
              {[problem, ...(problem.others ?? [])].map(formatFileAndLine).join(' · ')}
            </span>
          )}
        </li>
      ))}
    </CollapsibleList>
  )
}
