import type { Actor } from '../auth/actor.ts'
import { db } from '../db/client.ts'
import { mustRender } from '../markdown/render.ts'
import * as store from './store.ts'
import { type SiteTexts, type SiteView, siteTextKind, unnamedSite } from './view.ts'
import { defaultConduct } from './view-conduct.ts'

export type { SiteView } from './view.ts'

/** The site’s settings, or defaults before there are any. */
export async function getSite(_actor: Actor): Promise<SiteView> {
  return (await store.readSite(db())) ?? unnamedSite
}

/** The site’s longer texts. All but the code of conduct can be empty. */
export async function getSiteTexts(_actor: Actor): Promise<SiteTexts> {
  const texts = await store.readTexts(db())
  return texts.conduct.markdown ? texts : { ...texts, conduct: mustRender(defaultConduct, siteTextKind('conduct')) }
}

/** The logo; null if there is none. */
export async function getLogo(_actor: Actor): Promise<Awaited<ReturnType<typeof store.readLogo>>> {
  return store.readLogo(db())
}
