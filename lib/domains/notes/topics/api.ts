import { z } from 'zod'
import { operation } from '#lib/http/handler/api-operation'
import { id, pageNumber } from '#lib/text/schemas'
import { storedSlug } from '#lib/text/slugs'

const pageQuery = z.object({ page: pageNumber.default(1) })
const next = z.int().min(2).optional().describe('The number of the next page. Missing on the last page.')
const url = z.string().describe('A path on this site.')

const namedItem = z.strictObject({ id: z.uuid(), slug: z.string(), title: z.string(), url })

const topic = namedItem.extend({ date: z.iso.date(), event: namedItem })

const topicDetails = topic.extend({
  text: z.string().describe('The topic’s section of the notes, as plain text.'),
  takeaways: z.array(z.string()),
  links: z.array(z.strictObject({ label: z.string(), url: z.string() })).describe('All web links in the topic’s text.'),
  library: z
    .array(namedItem.omit({ id: true }).extend({ kind: z.enum(['resource', 'page']) }))
    .describe('The resources and pages of the library that the topic links to.'),
  earlier: z.array(topic).describe('Up to five earlier discussions of the same subject, nearest in time first.'),
  later: z.array(topic).describe('Up to five later discussions of the same subject, nearest in time first.'),
})

const notes = z.strictObject({
  url,
  date: z.iso.date(),
  event: namedItem,
  publishedAt: z.iso.datetime().nullable(),
  updatedAt: z.iso.datetime(),
  topics: z.array(namedItem),
})

export type ApiTopic = z.output<typeof topic>
export type ApiTopicDetails = z.output<typeof topicDetails>
export type ApiNotes = z.output<typeof notes>

export const listPublishedNotes = operation({
  method: 'GET',
  path: '/api/notes',
  tag: 'notes',
  access: 'everyone',
  byToken: true,
  summary: 'Lists published notes with their topics, latest event first, 50 a page.',
  query: pageQuery,
  answers: { 200: z.strictObject({ notes: z.array(notes), next }) },
})

export const readPublishedNotes = operation({
  method: 'GET',
  path: '/api/notes/{notesSlug}',
  tag: 'notes',
  access: 'everyone',
  byToken: true,
  summary: 'Returns the published notes of the event with this slug, with their Markdown.',
  params: z.object({ notesSlug: storedSlug }),
  answers: { 200: notes.extend({ markdown: z.string() }) },
  refusals: { 404: ['no-notes'] },
})

export const listDiscussedTopics = operation({
  method: 'GET',
  path: '/api/topics',
  tag: 'notes',
  access: 'everyone',
  byToken: true,
  summary: 'Lists the topics of published notes, latest event first, 200 a page.',
  query: pageQuery,
  answers: { 200: z.strictObject({ topics: z.array(topic), next }) },
})

export const readDiscussedTopic = operation({
  method: 'GET',
  path: '/api/topics/{notesTopicId}',
  tag: 'notes',
  access: 'everyone',
  byToken: true,
  summary:
    'Returns a topic of published notes: its text, takeaways and links, and earlier and later discussions. Its id stays the same when the notes are edited.',
  params: z.object({ notesTopicId: id }),
  answers: { 200: topicDetails },
  refusals: { 404: ['no-such-topic'] },
})
