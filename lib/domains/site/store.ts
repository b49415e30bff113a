import type { Root } from 'hast'
import type { Tx } from '#lib/db/client'
import { asPrismaJson } from '#lib/db/json'
import { env } from '#lib/env'
import { languageOf } from '#lib/language'
import { paths } from '#lib/paths'
import { type MemberDomains, sortMemberDomains } from './rules-public-providers.ts'
import { defaultBoard, mapBoardSettings } from './schema-board-defaults.ts'
import {
  type BoardDefaults,
  emptyText,
  type SiteAccess,
  type SiteText,
  type SiteTextKey,
  type SiteTexts,
  type SiteView,
  siteTextKeys,
} from './view.ts'

const siteId = 1

// The columns of the site's settings to read. The logo's bytes are left out, since every page reads these.
const columns = {
  name: true,
  stage: true,
  headline: true,
  hosts: true,
  accent: true,
  tagline: true,
  frequency: true,
  timeZone: true,
  hourCycle: true,
  language: true,
  access: true,
  contactEmail: true,
  topics: true,
  logoType: true,
  logoVersion: true,
  revision: true,
  ...mapBoardSettings(() => true as const),
} as const

export async function readSite(tx: Tx): Promise<SiteView | null> {
  const row = await tx.site.findUnique({ where: { id: siteId }, select: columns })
  if (!row) return null
  const { name, stage, headline, hosts, accent, tagline, frequency, timeZone, hourCycle, ...rest } = row
  const { contactEmail, topics, logoType, logoVersion, revision, language, access, ...board } = rest
  return {
    ...{ name, stage, headline, hosts, accent, tagline, frequency, timeZone, hourCycle, contactEmail, topics },
    language: languageOf(language),
    access,
    logoVersion: logoType === null ? null : logoVersion,
    mailLogo: logoType === null ? null : env().siteUrl + paths.logo(logoVersion, 'banner'),
    revision,
    board,
  }
}

export async function readBoardDefaults(tx: Tx): Promise<BoardDefaults> {
  return (await readSite(tx))?.board ?? defaultBoard
}

export async function readSiteTexts(tx: Tx): Promise<SiteTexts> {
  const rows = await tx.siteText.findMany()
  const byKey = new Map(rows.map(({ key, markdown, tree }) => [key, { markdown, tree: tree as unknown as Root }]))
  const entries = siteTextKeys.map((key) => [key, byKey.get(key) ?? emptyText] as const)
  return Object.fromEntries(entries) as SiteTexts
}

/** Null if the site has no such text. */
export async function readSiteTextTree(tx: Tx, key: SiteTextKey): Promise<Root | null> {
  const row = await tx.siteText.findUnique({ where: { key }, select: { tree: true } })
  return row && (row.tree as unknown as Root)
}

/** The columns that organizers edit, without the logo. */
export type SiteRow = Omit<SiteView, 'stage' | 'access' | 'logoVersion' | 'mailLogo' | 'revision' | 'board'> &
  BoardDefaults

/** Locks the settings until commit and returns their revision; 0 if there are none yet. */
export async function lockSite(tx: Tx): Promise<number> {
  const rows = await tx.$queryRaw<
    { revision: number }[]
  >`SELECT "revision" FROM "Site" WHERE "id" = ${siteId} FOR NO KEY UPDATE`
  return rows[0]?.revision ?? 0
}

/** Saves the site’s settings, and increments their revision. */
export async function saveSite(tx: Tx, row: SiteRow, now: Date): Promise<void> {
  const data = { ...row, updatedAt: now }
  const update = { ...data, revision: { increment: 1 } }
  await tx.site.upsert({ where: { id: siteId }, create: { id: siteId, ...data, revision: 1 }, update })
}

/** Who may read the site, and the email domains at which anyone may join it if it is for members only. */
type AccessSettings = { access?: SiteAccess | undefined; memberDomains?: string[] | undefined }

/** The domains are not in `SiteView`, so that no page passes them to a browser by accident. */
export async function readMemberDomains(tx: Tx): Promise<MemberDomains> {
  const site = await tx.site.findUnique({ where: { id: siteId }, select: { memberDomains: true } })
  return sortMemberDomains(site?.memberDomains)
}

/** Saves the given fields, and keeps the others. After closing a site, call `waitForAllServers`. */
export async function saveAccessSettings(tx: Tx, settings: AccessSettings): Promise<void> {
  const { access, memberDomains } = settings
  const data = { ...(access && { access }), ...(memberDomains && { memberDomains }) }
  await tx.site.updateMany({ where: { id: siteId }, data })
}

export async function saveHostAndContact(
  tx: Tx,
  row: Pick<SiteRow, 'hosts' | 'contactEmail'>,
  now: Date,
): Promise<void> {
  await tx.site.update({ where: { id: siteId }, data: { ...row, updatedAt: now, revision: { increment: 1 } } })
}

/** Replaces the site's contact address, if it is `oldEmail`. */
export async function moveContactEmail(
  tx: Tx,
  { oldEmail, newEmail }: { oldEmail: string; newEmail: string },
  now: Date,
): Promise<void> {
  const data = { contactEmail: newEmail, updatedAt: now, revision: { increment: 1 } }
  await tx.site.updateMany({ where: { contactEmail: oldEmail }, data })
}

/** Creates the site’s settings. Returns false if there are some already. */
export async function createSite(tx: Tx, row: Partial<SiteRow> & Pick<SiteView, 'name' | 'stage'>): Promise<boolean> {
  // A new site sends fewer reminders for events without a limit on seats. Older sites keep theirs.
  const blank = { tagline: '', frequency: '', timeZone: 'UTC', topics: [], mutedReminders: ['all-without-seat-limit'] }
  const made = await tx.site.createMany({ data: [{ id: siteId, ...blank, ...row }], skipDuplicates: true })
  return made.count === 1
}

export async function saveSiteText(tx: Tx, key: SiteTextKey, text: SiteText): Promise<void> {
  const data = { markdown: text.markdown, tree: asPrismaJson(text.tree) }
  await tx.siteText.upsert({ where: { key }, create: { key, ...data }, update: data })
}

/** Creates the site’s longer texts. Existing ones are not overwritten. */
export async function createSiteTexts(tx: Tx, texts: SiteTexts): Promise<void> {
  const data = siteTextKeys.map((key) => ({ key, markdown: texts[key].markdown, tree: asPrismaJson(texts[key].tree) }))
  await tx.siteText.createMany({ data, skipDuplicates: true })
}

export async function readLogo(
  tx: Tx,
): Promise<{ bytes: Uint8Array<ArrayBuffer>; type: string; version: number } | null> {
  const row = await tx.site.findUnique({
    where: { id: siteId },
    select: { logo: true, logoType: true, logoVersion: true },
  })
  return row?.logo && row.logoType ? { bytes: row.logo, type: row.logoType, version: row.logoVersion } : null
}

/** The logo’s version; 0 if there is no logo. Locks the site’s settings until commit. */
export async function lockLogo(tx: Tx): Promise<number> {
  await lockSite(tx)
  const row = await tx.site.findUnique({ where: { id: siteId }, select: { logoType: true, logoVersion: true } })
  return row?.logoType ? row.logoVersion : 0
}

/** Saves the logo (null removes it) under a new version, so browsers reload it. False if there are no settings yet. */
export async function saveLogo(
  tx: Tx,
  logo: { bytes: Uint8Array<ArrayBuffer>; type: string } | null,
  now: Date,
): Promise<boolean> {
  const data = { logo: logo?.bytes ?? null, logoType: logo?.type ?? null }
  const saved = await tx.site.updateMany({
    where: { id: siteId },
    data: { ...data, logoVersion: { increment: 1 }, updatedAt: now },
  })
  return saved.count === 1
}
