import type { Tx } from '#lib/db/client'
import { eventSlugOf, numberedSlug, uniqueSlugMaker } from '#lib/text/slugs'
import * as store from './store-slugs.ts'

/** A slug made of the date and the title. A number is appended if another event uses or once used that slug. */
export async function findUnusedEventSlug(
  tx: Tx,
  eventId: string,
  event: { title: string; date: string },
): Promise<string> {
  await store.lockSlugs(tx)
  const wanted = eventSlugOf(event)
  for (let attempt = 1; ; attempt++) {
    const slug = numberedSlug(wanted, attempt)
    if (await store.isSlugFree(tx, slug, eventId)) return slug
  }
}

/** Like `findUnusedEventSlug` for many new events: returns a function that makes unused slugs without further queries. */
export async function createSlugGenerator(tx: Tx): Promise<(event: { title: string; date: string }) => string> {
  await store.lockSlugs(tx)
  const taken = await store.readTakenSlugs(tx)
  const dispense = uniqueSlugMaker((slug) => taken.has(slug))
  return (event) => dispense(eventSlugOf(event))
}
