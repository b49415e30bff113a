import { z } from 'zod'
import { maxSimilarityInputLength } from '#domains/search/rules-title-similarity'
import { prose } from '#lib/text/schemas'
import { tField } from '#lib/translation/t'

export const similarQuery = z.object({ q: prose(tField('Your search'), maxSimilarityInputLength, 'one').default('') })

/** Topics similar to a new one: on the same board (`here`), and in earlier notes or the library (`earlier`). */
export const similarTopics = z.strictObject({
  here: z.array(z.strictObject({ topicId: z.uuid(), title: z.string() })),
  earlier: z.array(
    z.strictObject({
      kind: z.enum(['notes', 'library']),
      title: z.string(),
      when: z.iso.date().nullable().describe('The date of the earlier event, if there is one.'),
      href: z.string().describe('A path on this site, or a URL.'),
    }),
  ),
})

export type SimilarTopics = z.infer<typeof similarTopics>
