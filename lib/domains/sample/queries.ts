import { readSite } from '#domains/site/store'
import { db } from '#lib/db/client'

export async function hasNoCommunity(): Promise<boolean> {
  return (await readSite(db())) === null
}
