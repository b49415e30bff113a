import { cache } from 'react'
import { getSite } from './queries.ts'
import type { SiteView } from './view.ts'

/** The site’s settings, read once per request. */
export const currentSite: () => Promise<SiteView> = cache(() => getSite())
