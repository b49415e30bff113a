import { defaultLanguage } from '#lib/language'
import { defaultBoard } from './schema-board-defaults.ts'
import type { SiteView } from './view.ts'

/** The settings of a site that has saved none. They need Zod, which the client components that import view.ts must not get. */
export const defaultSite: SiteView = {
  name: 'Quorum',
  stage: 'empty',
  headline: '',
  hosts: '',
  accent: null,
  tagline: '',
  frequency: '',
  timeZone: 'UTC',
  hourCycle: 'h12',
  language: defaultLanguage,
  access: 'public',
  contactEmail: null,
  topics: [],
  logoVersion: null,
  mailLogo: null,
  revision: 0,
  board: defaultBoard,
}
