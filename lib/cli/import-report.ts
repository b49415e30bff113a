import { type Disagreement, type Outcome, outcomes } from '#domains/import/planned-item-types'
import type { ImportOptions } from '#domains/import/schema'
import {
  columnKinds,
  columnLabels,
  formatAddedCounts,
  formatFileAndLine,
  formatItemCount,
  formatPeopleCount,
  itemKinds,
  itemOutcomeLabel,
  maxListedRows,
  outcomeLabels,
  type Report,
  type SetRow,
  type StatusColumn,
} from '#domains/import/view'
import { truncateText } from '#lib/text/schemas'
import { inLanguage } from '#lib/translation/catalogs'
import { quoted } from './bootstrap/command-line.mjs'

/** Remarks on what the preview would ask, and the import decides by itself. `name` is that of the imported file or folder. */
export function openChoicesOf(
  { sets, disagreements, rooms, unconfirmedLinkCount }: Report,
  { from = [], publicLinks, publicUrls = [] }: ImportOptions,
  name: string,
): Report['problems'] {
  const remark = (file: string, message: string) => ({ file, line: null, message })
  return [
    ...sets
      .filter(({ isKindUncertain }) => isKindUncertain)
      .map(({ path, kind }) =>
        remark(
          path,
          `These files have dates, but may not be meetings. We read most as ${kind}. To decide, add --as '${path}=notes' or --as '${path}=page'.`,
        ),
      ),
    ...disagreements
      .filter(({ file }) => !from.some(({ path, fact }) => path === file && fact === 'day'))
      .map((disagreement) => remark(disagreement.file, formatDayChoice(disagreement))),
    ...rooms
      .filter(({ url }) => !publicUrls.includes(url))
      .map(({ url, count }) =>
        remark(
          name,
          `${url} is near the top of ${count} notes, and may be your call. If everyone may see it, add it with --public-url.`,
        ),
      ),
    ...(unconfirmedLinkCount > 0 && !publicLinks
      ? [remark(name, 'Bookmarks and tables of links go to Suggestions. If they are public, add --public-links.')]
      : []),
  ]
}

function formatDayChoice({ file, source: used, options }: Disagreement): string {
  const taken = options.find(({ source }) => source === used)
  const others = options
    .filter((option) => option !== taken)
    .map(({ source, day }) => `For ${day}, add --from ${quoted(`${file}=day:${source}`)}.`)

  return `This file names more than one day. We took ${taken?.day} (${used}). ${others.join(' ')}`
}

/** A set's kinds, and for meetings, the sources of each fact. A star marks the one that is used. */
function formatSet({ path, count, kind, kinds, notesOf, facts }: SetRow): string[] {
  const readAs = kinds.length > 1 ? kinds.map((one) => `${one.count} as ${one.kind}`).join(', ') : kind
  const head = `${path}, ${count} files: ${readAs ?? 'left out'}${notesOf && kind ? ` of ${notesOf}` : ''}`
  if (kind !== 'notes') return [head]
  return [
    head,
    ...facts.flatMap(({ fact, source: used, options }) =>
      options.map(
        ({ source, count, examples }) =>
          `  ${source === used ? '*' : ' '} ${fact}:${source} (${count}): ${examples.map((text) => truncateText(text, 30)).join(' · ')}`,
      ),
    ),
  ]
}

function formatRemark({ message, count, others = [], ...origin }: Report['problems'][number]): string {
  const more = others.slice(0, 3).map(formatFileAndLine).join('; ') + (others.length > 3 ? '; …' : '')
  return `${formatFileAndLine(origin)}: ${message}${count ? ` (${count} times, also in ${more})` : ''}`
}

export function formatImportReport(report: Report, options: ImportOptions, usesSite: boolean): string {
  const isPeople = report.items.length === 0
  const labelOf = (outcome: Outcome) => (isPeople ? outcomeLabels()[outcome] : itemOutcomeLabel(outcome))
  const lines = [
    ...(isPeople ? formatPeopleReport(report) : formatImportedItems(report, options)),
    ...(usesSite ? outcomes.map((outcome) => `${labelOf(outcome)}: ${report.counts[outcome]}`) : []),
    options.dryRun ? 'This was a dry run. Nothing was changed.' : formatImportSummary(report, options, isPeople),
  ]
  // Removes control characters, so that an imported file cannot send escape sequences to the terminal.
  return lines.map((line) => line.replace(/\p{Cc}/gu, ' ')).join('\n')
}

function formatImportSummary(
  { counts, added, isExport }: Report,
  { consent }: ImportOptions,
  isPeople: boolean,
): string {
  if (isPeople && consent === 'ask')
    return `The site emails your request to ${formatPeopleCount(counts.new)} while it runs.`
  // A list would otherwise be joined with the "and" of the site's language.
  const items = inLanguage('en-US', () => formatAddedCounts(added))
  const summary = `Imported ${isPeople ? formatPeopleCount(counts.new) : items || 'nothing new'}. No email was sent.`
  return isExport
    ? `${summary} If a time zone’s rules have changed, the site sends corrected calendar invites.`
    : summary
}

function formatPeopleReport(report: Report): string[] {
  const { found, title, problems, questions, headers, columns, statusColumns, lines, rows } = report
  return [
    `Found ${formatPeopleCount(found.people)}.`,
    ...(title ? [`Title: ${title}`] : []),
    ...columnKinds
      .filter((kind) => columns[kind])
      .map((kind) => `${columnLabels()[kind]}: column ${columns[kind]} (${headers[columns[kind] - 1]})`),
    ...statusColumns.flatMap(formatColumn),
    ...lines.map(({ line, text }) => `${String(line).padStart(4)}  ${text}`),
    ...rows
      .filter(({ outcome }) => outcome === 'repeated' || (outcome === 'excluded' && questions.length === 0))
      .map(({ sheet, line, email, note }) => `${formatFileAndLine({ file: sheet ?? '', line })}: ${email}: ${note}`),
    ...problems.map(({ line, message }) => (line === null ? message : `Line ${line}: ${message}`)),
  ]
}

function formatColumn({ column, header, startsOpen, values, unlistedValueCount }: StatusColumn): string[] {
  const name = `column ${column}${header && ` (${header})`}`
  const labelOf = (value: string) => value || '(empty)'
  if (!startsOpen)
    return [
      `Samples of ${name}: ${values
        .slice(0, 3)
        .map(({ value }) => truncateText(labelOf(value), 30))
        .join(' · ')}`,
    ]

  return [
    `Values in ${name}:`,
    ...values.map(
      ({ value, count, means }) => `  ${labelOf(value)}: ${formatPeopleCount(count)}, ${means ?? 'not decided'}`,
    ),
    ...(unlistedValueCount > 0 ? [`  And ${unlistedValueCount} more.`] : []),
  ]
}

/** Lists the items that have a remark (`note`). A dry run also lists every new item. */
function formatImportedItems(
  { sets, canReplaceLinks, items, added, problems, boards: [board] }: Report,
  { dryRun }: ImportOptions,
): string[] {
  const listed = itemKinds.flatMap((kind) => {
    const shown = items.filter(
      (item) => item.kind === kind && item.outcome !== 'unusable' && (item.note || (dryRun && item.outcome === 'new')),
    )
    if (shown.length === 0 && added[kind] === 0) return []
    return [
      `${formatItemCount(added[kind], kind)}${kind === 'topic' && board ? ` for “${board.title}” on ${board.date}` : ''}`,
      ...shown.map(
        ({ title, detail, note, file, line }) =>
          `  ${[title, note || detail].filter(Boolean).join(' · ')} (${line === null ? file : `${file}:${line}`})`,
      ),
      ...(dryRun && added[kind] > maxListedRows ? [`  These are the first ${maxListedRows}.`] : []),
    ]
  })
  const offers = dryRun && canReplaceLinks
  const offer = offers ? ['Add --replace-links to link to this site’s own pages instead.'] : []
  const setRows =
    dryRun && sets[0]
      ? [...sets.flatMap(formatSet), '* is the source that we use. Choose another with --from PATH=FACT:SOURCE.', '']
      : []
  return [...setRows, ...listed, '', ...problems.map(formatRemark), ...offer]
}
