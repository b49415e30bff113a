import { db } from '#lib/db/client'
import { readSite } from '#lib/site/store'

export async function hasNoCommunity(): Promise<boolean> {
  return (await readSite(db())) === null
}
