import { strToU8, zipSync } from 'fflate'
import { readFilesIntoPlan } from '#domains/import/content/read-files-into-plan'
import { reportOf } from '#domains/import/content/report'
import { openUpload } from '#domains/import/files/open-upload-or-path'
import type { Item, ItemKind, Source } from '#domains/import/planned-item-types'
import type { ImportOptions } from '#domains/import/schema'
import type { Result } from '#lib/result'

export type Files = Record<string, string | Uint8Array>

/** One file as it is, or several as an archive. */
export function uploadOf(files: Files): { name: string; bytes: Buffer } {
  const entries = Object.entries(files).map(
    ([name, content]) => [name, typeof content === 'string' ? strToU8(content) : content] as const,
  )
  const [only] = entries.length === 1 ? entries : []
  return only
    ? { name: only[0], bytes: Buffer.from(only[1]) }
    : { name: 'files.zip', bytes: Buffer.from(zipSync(Object.fromEntries(entries))) }
}

function accepted<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.failure.message)
  return result.value
}

/** What the readers make of files on June 1, 2025, for a site in UTC. Throws their refusal. */
export async function readSource(
  source: Result<Source>,
  options: ImportOptions = {},
  now = new Date('2025-06-01T12:00Z'),
) {
  const plan = accepted(await readFilesIntoPlan(accepted(source), options, { now, timeZone: 'UTC' }))
  const items = plan.verdicts.filter(({ outcome }) => outcome === 'new').map(({ item }) => item)
  const all = <K extends ItemKind>(kind: K) =>
    items.filter((item): item is Extract<Item, { kind: K }> => item.kind === kind)
  const report = reportOf(plan)
  return { ...report, all, said: report.problems.map(({ file, line, message }) => `${file}:${line} ${message}`) }
}

/** As `readSource`, for files in memory. */
export async function readFiles(files: Files, options: ImportOptions = {}) {
  const { name, bytes } = uploadOf(files)
  return readSource(await openUpload(name, bytes), options)
}

/** A calendar with an event for each list of lines. */
export function calendarOf(...events: string[][]): string {
  const lines = events.flatMap((event) =>
    event[0]?.startsWith('BEGIN:') ? event : ['BEGIN:VEVENT', ...event, 'END:VEVENT'],
  )
  return ['BEGIN:VCALENDAR', 'VERSION:2.0', ...lines, 'END:VCALENDAR', ''].join('\r\n')
}

/** A community's whole site in one file. */
export const readme = `# Tea Club

## About

We’re a café crowd.

## Format

We vote.

Topics that come up often:

- Oolong
- Kettles

## Books

- The Kettle, Ana Lima
- [Leaves by Bo Neil](https://example.org/leaves) - A history.

## Open problems

- **Cold tea**

## Organizer

Olga

# Events

## 02 Virtual 10-May-2023

[Sign up](https://example.org/02)

## 01 Live Meet 06-Apr-2023

We met at last.

<details>
<summary><b>Meeting Notes</b></summary>

### Water

- soft is best

</details>
`
