import { z } from 'zod'
import { pageNumber } from '../text.ts'
import { itemKinds } from './rules-kinds.ts'

/** A typed search. Accepts any text; `readQuery` explains what is wrong with it. */
export const searchQuery = z.object({ q: z.string().default(''), page: pageNumber.default(1) })

const excerpt = z.array(z.strictObject({ text: z.string(), match: z.boolean() }))

/**
 * A page of results, best match first. `href` is a path of this site, null for people. `excerpt` is plain text in parts;
 * `match` marks the searched words. `similar`: there is no exact match, and these have similar words or only some of them.
 */
export const searchAnswer = z.strictObject({
  results: z.array(
    z.strictObject({
      kind: z.enum(itemKinds),
      id: z.uuid(),
      title: z.string(),
      href: z.string().nullable(),
      /** The subtype, such as paper, study-notes, `cancelled` or organizer. */
      label: z.string().nullable(),
      /** The event of a topic. */
      event: z.string().nullable(),
      date: z.iso.date().nullable(),
      /** The days of the events at which a resource came up, latest first. */
      mentioned: z.array(z.iso.date()),
      draft: z.boolean(),
      excerpt,
      /** The typed words that a partial match lacks. */
      missing: z.array(z.string()),
    }),
  ),
  similar: z.boolean(),
  more: z.boolean(),
})

export type SearchAnswer = z.infer<typeof searchAnswer>
export type SearchResult = SearchAnswer['results'][number]
export type Excerpt = z.infer<typeof excerpt>
