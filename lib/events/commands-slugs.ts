import type { Tx } from '../db/client.ts'
import { eventSlugOf, numberedSlug } from '../slugs.ts'
import * as store from './store-slugs.ts'

/** A slug from the date and the title, with a number added if another event has it or had it before. */
export async function freeSlug(tx: Tx, eventId: string, event: { title: string; date: string }): Promise<string> {
  await store.lockSlugs(tx)
  const wanted = eventSlugOf(event)
  for (let attempt = 1; ; attempt++) {
    const slug = numberedSlug(wanted, attempt)
    if (await store.isSlugFree(tx, slug, eventId)) return slug
  }
}
