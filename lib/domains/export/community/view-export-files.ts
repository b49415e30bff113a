import type { SiteAccess } from '#domains/site/view'
import { t } from '#lib/translation/t'

/** A file of an export. Its path uses forward slashes. Long files are streamed in chunks. */
export type ExportFile = { path: string; content: string | Uint8Array | AsyncIterable<string> }

/** Saves one file. It resolves once the content has been read, and only then is the next file generated. */
export type SaveFile = (file: ExportFile) => Promise<void>

/** Where an export has the static site. */
export const websiteFolders = { public: 'public', members: 'private/website' } satisfies Record<SiteAccess, string>

const readmeOpenings: Record<SiteAccess, () => string> = {
  public:
    () => `public/   ${t('The website as files. Open index.html in a browser, or put the folder on any web server.')}
          ${t('Each page is also there as Markdown, and calendar.ics has the events.')}

private/  ${t("Personal data and drafts. Don't publish this folder.")}`,

  members: () => `${t('This site is for members only. Don’t publish any of these files.')}

private/  ${t('website/ has the website as files. Open its index.html in a browser.')}
          ${t('Each page is also there as Markdown, and calendar.ics has the events.')}`,
}

/** The README.txt of an export, for someone who finds the export years later. */
export const readmeOf = (
  access: SiteAccess,
): string => `${t("This is an export of a community's website, made by Quorum.")}

${readmeOpenings[access]()}
          ${t('people.csv, subscribers.csv and rsvps.csv open in a spreadsheet. Mind the column "state" before you email anyone.')}
          ${t('drafts/ has what was not published. The JSON files have everything, for programs.')}

${t('To bring the community into another Quorum site, import this folder or its ZIP file there, or only private/.')}
`

export function logoFileNameOf(type: string): string {
  return `logo.${type.replace('image/', '')}`
}

/**
 * Streams one file from batches of rows. `write` returns a whole file for each batch, with a header and a footer
 * (`end`). This function sends the header and the footer only once.
 */
export async function* streamFileFromBatches<Row>(
  batches: AsyncIterable<Row[]> | Iterable<Row[]>,
  write: (rows: Row[]) => string,
  end = '',
): AsyncGenerator<string> {
  const headLength = write([]).length - end.length
  yield write([]).slice(0, headLength)
  for await (const batch of batches) {
    const whole = write(batch)
    yield whole.slice(headLength, whole.length - end.length)
  }
  if (end) yield end
}
