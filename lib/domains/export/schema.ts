import { z } from 'zod'
import { guestListFilters } from '#domains/events/guests/view'
import { tLater } from '#lib/translation/t'

export const exportFormats = ['md', 'csv', 'json'] as const
export type ExportFormat = (typeof exportFormats)[number]

export const exportQuery = z.object({
  format: z.enum(exportFormats, { error: tLater('Choose md, csv or json.') }).default('json'),
})

const line = z.strictObject({
  kind: z.enum(['note', 'takeaway', 'decision', 'action', 'link']),
  text: z.string(),
  by: z.string().nullable(),
  owner: z.string().nullable(),
  due: z.iso.date().nullable(),
})

const topic = z.strictObject({
  title: z.string(),
  details: z.string(),
  proposedBy: z.string().nullable(),
  introducedBy: z.string().nullable(),
  anonymous: z.boolean(),
  votes: z.int().min(0).nullable().describe('Null while the votes are hidden.'),
  yourVotes: z.int().min(0),
  status: z.enum(['open', 'discussing', 'discussed', 'parked', 'merged']),
  order: z.int().min(1).nullable().describe('Its place in the discussion; null if it was not discussed.'),
  minutes: z.number().min(0),
  extensions: z.int().min(0),
  table: z.int().min(1).exactOptional().describe('In a split room: the table at which it is or was discussed.'),
  tableName: z.string().exactOptional().describe('The name of that table, if it has one.'),
  mergedInto: z.string().nullable(),
  lines: z.array(line),
})

export const boardCopy = z
  .strictObject({
    event: z.strictObject({ title: z.string(), date: z.iso.date(), address: z.url() }),
    phase: z.enum(['collecting', 'voting', 'discussing', 'closed']),
    topics: z.array(topic).describe('A merged topic follows the topic that it was merged into.'),
    closing: z
      .array(line.pick({ text: true, by: true }))
      .exactOptional()
      .describe('The takeaways of the closing round. Missing if there are none.'),
  })
  .describe('A board as one viewer may see it, with readable names.')

export type BoardCopy = z.infer<typeof boardCopy>
export type TopicCopy = BoardCopy['topics'][number]

export const excelType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'

export const guestsExportQuery = z.object({
  format: z.enum(['csv', 'xlsx'], { error: tLater('Choose csv or xlsx.') }).default('csv'),
  columns: z.enum(['all', 'short'], { error: tLater('Choose all or short.') }).default('all'),
  show: z.enum(guestListFilters, { error: tLater('Choose a filter of the guest list.') }).default('all'),
})
