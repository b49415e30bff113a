import { expect, it } from 'vitest'
import { saveSiteSettings } from '#domains/site/commands'
import { getLogo, getSite, getSiteTexts } from '#domains/site/queries'
import { siteSettings } from '#domains/site/schema'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'

const actor = (role: 'member' | 'organizer'): Actor => ({
  kind: 'member',
  id: newId(),
  name: 'Ana',
  email: 'ana@example.org',
  role,
  timeZone: null,
  sessionId: newId(),
})
const organizer = actor('organizer')
const settings = siteSettings.parse({
  revision: 0,
  name: 'Tea Chat',
  timeZone: 'Europe/Berlin',
  votesEach: 5,
  admission: 'members',
  about: '*Hello*',
})
const png = Uint8Array.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 1, 2, 3])

/** Saves the settings with this logo, or without any. `seen` is the logo's version in the form. */
async function saveWithLogo(bytes: typeof png | null, seen: number) {
  const { revision } = await getSite()
  return saveSiteSettings(organizer, { ...settings, revision }, { bytes, seen })
}

it('works before any settings are saved', async () => {
  expect(await getSite()).toMatchObject({
    name: 'Quorum',
    tagline: '',
    logoVersion: null,
    board: { votesEach: 3 },
  })
  expect((await getSiteTexts()).about).toEqual({ markdown: '', tree: { type: 'root', children: [] } })
  expect((await getSite()).board).toMatchObject({ votesEach: 3, ladder: [300, 180, 120] })
  expect(await getLogo()).toBeNull()
  expect(await saveWithLogo(png, 0)).toMatchObject({ failure: { code: 'no-site' } })
})

it('saves the settings', async () => {
  expect(await saveSiteSettings(organizer, settings)).toMatchObject({ ok: true })
  expect(await saveSiteSettings(organizer, { ...settings, revision: 1, tagline: 'Again' })).toMatchObject({ ok: true })
  expect(await getSite()).toMatchObject({ name: 'Tea Chat', tagline: 'Again', board: { votesEach: 5 } })
  expect((await getSiteTexts()).about.tree.children).toMatchObject([{ tagName: 'p' }])
  expect((await getSite()).board).toMatchObject({ votesEach: 5, admission: 'members' })
})

it('joins the first timebox and its extensions, and can leave thumb votes open', async () => {
  const { revision } = await getSite()
  const typed = { revision, name: 'Tea Chat', timeZone: 'Europe/Berlin', ladder: '5', romanVoteSeconds: '30' }
  expect(await saveSiteSettings(organizer, siteSettings.parse({ ...typed, extensions: '3, 2' }))).toMatchObject({
    ok: true,
  })
  expect((await getSite()).board).toMatchObject({ ladder: [300, 180, 120], romanVoteSeconds: 30 })
  const open = siteSettings.parse({ ...typed, revision: revision + 1, extensions: '', noThumbLimit: 'on' })
  expect(await saveSiteSettings(organizer, open)).toMatchObject({ ok: true })
  expect((await getSite()).board).toMatchObject({ ladder: [300], romanVoteSeconds: 0 })
})

it('removes the contact address if it is left empty', async () => {
  await saveSiteSettings(organizer, { ...settings, contactEmail: 'hello@example.org' })
  await saveSiteSettings(organizer, { ...settings, revision: 1 })
  expect((await getSite()).contactEmail).toBeNull()
})

it('is for organizers only', async () => {
  const refused = { failure: { kind: 'forbidden', code: 'organizers-only' } }
  for (const other of [visitor, actor('member')]) {
    expect(await saveSiteSettings(other, settings)).toMatchObject(refused)
    expect(await saveSiteSettings(other, settings, { bytes: png, seen: 0 })).toMatchObject(refused)
  }
  expect(await db().site.count()).toBe(0)
})

it('reports the text that cannot be rendered, and saves none', async () => {
  const refused = await saveSiteSettings(organizer, { ...settings, call: '['.repeat(100) })
  expect(refused).toMatchObject({ failure: { kind: 'invalid', fields: { call: [expect.any(String)] } } })
  expect([await db().site.count(), await db().siteText.count()]).toEqual([0, 0])
})

it('refuses to replace or remove a logo that the organizer has not seen', async () => {
  await saveSiteSettings(organizer, settings)
  const stale = { failure: { code: 'edited-meanwhile' } }
  expect(await saveWithLogo(png, 0)).toMatchObject({ ok: true })
  expect(await saveWithLogo(png, 0)).toMatchObject(stale)
  expect(await saveWithLogo(png, 1)).toMatchObject({ ok: true })
  expect(await saveWithLogo(null, 1)).toMatchObject(stale)
  expect(await saveWithLogo(null, 2)).toMatchObject({ ok: true })
  expect(await saveWithLogo(png, 0)).toMatchObject({ ok: true })
})

it('serves each logo under a versioned URL', async () => {
  await saveSiteSettings(organizer, settings)
  await saveWithLogo(png, 0)
  const first = await getLogo()
  expect(first).toMatchObject({ type: 'image/png', version: 1 })
  expect([...(first?.bytes ?? [])]).toEqual([...png])
  await saveWithLogo(png, 1)
  expect((await getSite()).logoVersion).toBe(2)
  await saveWithLogo(null, 2)
  expect((await getSite()).logoVersion).toBeNull()
  expect(await getLogo()).toBeNull()
})

it('refuses a save based on an outdated revision', async () => {
  expect(await saveSiteSettings(organizer, settings)).toMatchObject({ ok: true })
  const both = await Promise.all(
    ['One', 'Two'].map((tagline) => saveSiteSettings(organizer, { ...settings, revision: 1, tagline })),
  )
  expect(both.filter((saved) => saved.ok)).toHaveLength(1)
  expect(both.find((saved) => !saved.ok)).toMatchObject({ failure: { code: 'edited-meanwhile' } })
  expect(await getSite()).toMatchObject({ revision: 2 })
})
