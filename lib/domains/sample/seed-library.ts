import { addResources } from '#domains/resources/library/store'
import { createEntry } from '#domains/resources/library/store-library-pages'
import { fillInTagDefinitions } from '#domains/resources/tags/tags'
import type { Tx } from '#lib/db/client'
import { newId } from '#lib/ids'
import { renderArticleOrThrow } from '#lib/markdown/article'
import { entries } from '#prisma/seed/entries'
import { resources } from '#prisma/seed/resources'
import { definitions, tagsOf } from '#prisma/seed/tags'
import { unwrapLines } from '#prisma/seed/unwrap-lines'

/**
 * Adds the resources, pages and tags about distributed systems. A real community can keep them, so their texts must not
 * refer to the sample's people or meetings.
 */
export async function seedLibrary(tx: Tx): Promise<void> {
  await addResources(
    tx,
    resources.map(({ key, ...resource }) => ({ slug: key, tags: tagsOf(key), ...resource })),
  )

  for (const { markdown, ...entry } of entries) {
    const publishedAt = new Date(`${entry.day}T12:00:00Z`)
    await createEntry(tx, {
      ...entry,
      tags: tagsOf(entry.slug),
      id: newId(),
      publishedAt,
      text: renderArticleOrThrow(unwrapLines(markdown)),
    })
  }

  await fillInTagDefinitions(tx, definitions)
}
