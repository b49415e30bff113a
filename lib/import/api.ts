import { z } from 'zod'
import { operation } from '../http/handler/operation.ts'
import { outcomes } from './model.ts'
import { meanings } from './people/view.ts'
import { importBody } from './schema.ts'
import { itemKinds, progressType, type Report, textKinds } from './view.ts'

const count = z.int().min(0)
const text = z.string()

const origin = { file: text, line: count.nullable() }

const report = z.strictObject({
  found: z.strictObject({
    people: count,
    events: count,
    notes: count,
    resources: count,
    entries: count,
    topics: count,
  }),
  problems: z.array(z.strictObject({ ...origin, message: text })),
  questions: z.array(z.strictObject({ ...origin, message: text, name: z.enum(['dates', 'timeZone']) })),
  items: z.array(
    z.strictObject({
      ...origin,
      key: text,
      kind: z.enum(itemKinds),
      title: text,
      detail: text,
      outcome: z.enum(outcomes),
      note: text,
      texts: z.array(z.strictObject({ label: text, markdown: text, kind: z.enum(['text', 'article']) })).optional(),
    }),
  ),
  added: z.strictObject({
    text: count,
    series: count,
    event: count,
    entry: count,
    resource: count,
    tag: count,
    topic: count,
  }),
  files: z.array(z.strictObject({ file: text, as: z.enum(textKinds) })),
  boards: z.array(z.strictObject({ id: text, title: text, date: text })),
  isExport: z.boolean(),
  headers: z.array(text),
  columns: z.strictObject({ email: count, name: count, lastName: count, status: count }),
  statusColumns: z.array(
    z.strictObject({
      column: count,
      header: text,
      values: z.array(z.strictObject({ value: text, count, known: z.boolean(), means: z.enum(meanings).nullable() })),
    }),
  ),
  undecided: count,
  counts: z.strictObject({ new: count, known: count, repeated: count, excluded: count, unusable: count }),
  rows: z.array(z.strictObject({ line: count, email: text, name: text, outcome: z.enum(outcomes), note: text })),
}) satisfies z.ZodType<Report>

export const runImport = operation({
  method: 'POST',
  path: '/api/organize/import',
  tag: 'organizing',
  summary:
    'Imports `text`, or a `file` in base64 with its `fileName`: people, events, notes, links, pages, topics, or a ZIP of them. Guests and topics go to the event `eventId`. `skip` leaves out keys of items, paths or kinds, `as` changes what a text is read as, and `dates` and `timeZone` answer the `questions` of a dry run. For people, `consent` is `agreed`, which sends nothing, or `ask`, which emails `message` once. `source` says where the list is from. `dryRun` changes nothing. `columns` count from 1, and 0 is none. `meanings` say what the values in `statusColumns` mean; people with an unknown one are left out, and counted in `undecided`. With `Accept: application/x-ndjson`, lines of progress come before the result.',
  byToken: true,
  body: importBody,
  // Room for a file of 20 MB, which base64 makes a third larger.
  maxBytes: 26 * 1024 * 1024,
  examples: [{ text: 'Ana Lima <ana@example.org>', consent: 'agreed', source: 'Our sign-up form', dryRun: true }],
  answers: { 200: { files: { 'application/json': report, [progressType]: 'text' } } },
  refusals: {
    403: ['organizers-only'],
    404: ['no-such-event'],
    409: ['event-not-published', 'event-over', 'rsvps-closed', 'board-closed', 'board-full'],
    413: ['list-too-large', 'import-too-large'],
    422: ['unreadable-file', 'no-addresses', 'no-such-column', 'no-such-value', 'consent-needed', 'answer-needed'],
    429: ['too-many'],
  },
})
