import { z } from 'zod'
import { pageNumber } from '#lib/text/schemas'
import { itemKinds } from './rules-searchable-kinds.ts'

/** The parameters of a search. Accepts any text; `parseSearchQuery` validates it. */
export const searchQuery = z.object({ q: z.string().default(''), page: pageNumber.default(1) })

const excerpt = z
  .array(z.strictObject({ text: z.string(), match: z.boolean().describe('Whether this part is a searched word.') }))
  .describe('Plain text, split into parts.')

export const searchAnswer = z.strictObject({
  results: z
    .array(
      z.strictObject({
        kind: z.enum(itemKinds),
        id: z.uuid(),
        title: z.string(),
        href: z
          .string()
          .nullable()
          .describe('A path on this site. For people it is null, unless an organizer searches.'),
        label: z
          .string()
          .nullable()
          .describe('The subtype, such as `paper`, `study-notes`, `cancelled` or `organizer`.'),
        event: z.string().nullable().describe('For a topic: the title of its event.'),
        date: z.iso.date().nullable(),
        mentioned: z
          .array(z.iso.date())
          .describe('For a resource: the dates of the events at which it was mentioned, latest first.'),
        draft: z.boolean(),
        excerpt,
        missing: z.array(z.string()).describe('The searched words that a partial match lacks.'),
      }),
    )
    .describe('Best match first.'),
  similar: z
    .boolean()
    .describe('Whether nothing matches exactly, so that the results have similar words or only some of the words.'),
  more: z.boolean().describe('Whether there is another page.'),
})

export type SearchAnswer = z.infer<typeof searchAnswer>
export type SearchResult = SearchAnswer['results'][number]
export type Excerpt = z.infer<typeof excerpt>
