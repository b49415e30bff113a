import { readSite } from '#domains/site/store'
import { defaultSite } from '#domains/site/view-default-site'
import type { Tx } from '#lib/db/client'
import { localDateOf } from '#lib/time/dates'

/** Gives a resource today's date, so that it sorts like a new page. Imports don't, or they would fill the start of every list. */
export async function markAddedToday(tx: Tx, id: string): Promise<void> {
  const { timeZone } = (await readSite(tx)) ?? defaultSite
  await tx.resource.update({ where: { id }, data: { addedDay: localDateOf(new Date(), timeZone) } })
}
