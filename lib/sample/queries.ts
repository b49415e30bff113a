import { db } from '#lib/db/client'
import { readSite } from '#lib/site/store'

/** Whether no community has been set up yet. */
export async function hasNoCommunity(): Promise<boolean> {
  return (await readSite(db())) === null
}
