import { db } from '#lib/db/client'
import { readSite } from '#lib/site/store'

/** Whether no community has been set up yet. */
export async function isEmpty(): Promise<boolean> {
  return (await readSite(db())) === null
}
