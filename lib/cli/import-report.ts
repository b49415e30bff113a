import { outcomes } from '#lib/import/planned-item-types'
import type { ImportOptions } from '#lib/import/schema'
import {
  columnKinds,
  columnLabels,
  formatAddedCounts,
  formatFileAndLine,
  formatItemCount,
  formatPeopleCount,
  itemKinds,
  maxListedRows,
  outcomeLabels,
  type Report,
} from '#lib/import/view'

/** For each missing detail that an import can ask for, a hint that names the command-line option to add. */
export const optionHints = {
  dates: 'Add --dates day-first or --dates month-first.',
  timeZone: 'Add it, as in --time-zone Europe/Berlin.',
}

export const meansOptionHint =
  'Say what a value means with --means COLUMN:VALUE=yes or =no. --means COLUMN=yes accepts all unknown values of a column.'

export function formatImportReport(report: Report, options: ImportOptions, usesSite: boolean): string {
  const isPeople = report.items.length === 0
  const lines = [
    ...(isPeople ? formatPeopleReport(report) : formatImportedItems(report, options)),
    ...(usesSite ? outcomes.map((outcome) => `${outcomeLabels[outcome]}: ${report.counts[outcome]}`) : []),
    options.dryRun ? 'This was a dry run. Nothing was changed.' : formatImportSummary(report, options, isPeople),
  ]
  // Removes control characters, so that an imported file cannot send escape sequences to the terminal.
  return lines.map((line) => line.replace(/\p{Cc}/gu, ' ')).join('\n')
}

function formatImportSummary({ counts, added }: Report, { consent }: ImportOptions, isPeople: boolean): string {
  if (isPeople && consent === 'ask')
    return `The site emails your request to ${formatPeopleCount(counts.new)} while it runs.`
  return `Imported ${isPeople ? formatPeopleCount(counts.new) : formatAddedCounts(added) || 'nothing new'}. No email was sent.`
}

function formatPeopleReport({ found, problems, headers, columns, statusColumns, undecided, rows }: Report): string[] {
  return [
    `Found ${formatPeopleCount(found.people)}.`,
    ...columnKinds
      .filter((kind) => columns[kind])
      .map((kind) => `${columnLabels[kind]}: column ${columns[kind]} (${headers[columns[kind] - 1]})`),
    ...statusColumns.flatMap(({ column, header, values }) => [
      `Values in column ${column}${header && ` (${header})`}:`,
      ...values.map(
        ({ value, count, means }) => `  ${value || '(empty)'}: ${formatPeopleCount(count)}, ${means ?? 'not decided'}`,
      ),
    ]),
    ...rows
      .filter(({ outcome }) => outcome === 'repeated' || outcome === 'excluded')
      .map(({ line, email, note }) => `Line ${line}: ${email}: ${note}`),
    ...problems.map(({ line, message }) => (line === null ? message : `Line ${line}: ${message}`)),
    ...(undecided > 0 ? [meansOptionHint] : []),
  ]
}

/** Lists the items that have a remark (`note`). A dry run also lists every new item. */
function formatImportedItems(
  { canReplaceLinks, items, added, problems, boards: [board] }: Report,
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
  return [...listed, '', ...problems.map((problem) => `${formatFileAndLine(problem)}: ${problem.message}`), ...offer]
}
