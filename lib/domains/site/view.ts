import type { Root } from 'hast'
import type { Language } from '#lib/language'
import type { HourCycle } from '#lib/time/local-format'
import type { BoardDefaults } from './schema-board-defaults.ts'

export type { BoardDefaults } from './schema-board-defaults.ts'
export type Admission = BoardDefaults['admission']

/** The site's setup state: the sample community, not set up yet, showing the checklist of first steps, or ready. */
export type SiteStage = 'sample' | 'empty' | 'starting' | 'ready'

/** Who may read the site: everyone, or only signed-in members. */
export const siteAccesses = ['public', 'members'] as const
export type SiteAccess = (typeof siteAccesses)[number]

export const isMembersOnly = ({ access }: { access: SiteAccess }): boolean => access === 'members'

/** The site’s settings. `logoVersion` is null if there is no logo. */
export type SiteView = {
  name: string
  stage: SiteStage
  headline: string
  /** The text that is shown after “Hosted by” on upcoming events. */
  hosts: string
  /** The accent color as #rrggbb, or null for the default color. */
  accent: string | null
  tagline: string
  frequency: string
  timeZone: string
  /** The 12- or 24-hour format for times rendered on the server and in emails. Browsers use their own setting. */
  hourCycle: HourCycle
  language: Language
  access: SiteAccess
  contactEmail: string | null
  topics: string[]
  logoVersion: number | null
  /** The full URL of the logo for emails. */
  mailLogo: string | null
  /** Incremented by each save, to detect concurrent edits. */
  revision: number
  board: BoardDefaults
}

export type SiteWithIntroduction = SiteView & { introduction: string }

/** The site’s longer texts, in Markdown. */
export const siteTextKeys = ['about', 'format', 'problems', 'credits', 'call', 'conduct', 'privacy', 'imprint'] as const
export type SiteTextKey = (typeof siteTextKeys)[number]

/** The code of conduct uses the Markdown mode `article`, since it is usually pasted with line breaks in paragraphs. */
export function markdownKindOfSiteText(key: string): 'text' | 'article' {
  return key === 'conduct' ? 'article' : 'text'
}

/** A text with its sanitized syntax tree. */
export type SiteText = { markdown: string; tree: Root }
export type SiteTexts = Record<SiteTextKey, SiteText>

export const emptyText: SiteText = { markdown: '', tree: { type: 'root', children: [] } }
