import sharp from 'sharp'
import { expect, it } from 'vitest'
import { eventCard } from '#domains/events/mail-parts/mail'
import { renderMail } from '#domains/mail/render-html-and-text'
import { type LogoChange, saveSiteSettings } from '#domains/site/commands'
import { resizePictureForStorage } from '#domains/site/pictures/queries'
import { createPicture } from '#domains/site/pictures/store'
import { getSite } from '#domains/site/queries'
import { siteSettings } from '#domains/site/schema'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { GET as getPreview } from '../../../app/(site)/events/[slug]/picture.png/route.ts'
import { GET as getCover } from '../../../app/covers/[eventId]/route.ts'

const settings = { revision: 0, name: 'Tea Chat', timeZone: 'UTC', accent: '#BE123C' }
const request = new Request('http://127.0.0.1/')

const filled = async (width: number, height: number, background: string) =>
  Uint8Array.from(
    await sharp({ create: { width, height, channels: 3, background } })
      .png()
      .toBuffer(),
  )

const aCover = async (width: number, height: number) =>
  createPicture(db(), valued(await resizePictureForStorage(await filled(width, height, '#0f0'))))

async function brandSite(): Promise<void> {
  const olga = await aMember('Olga', 'organizer')
  valued(await saveSiteSettings(olga, siteSettings.parse(settings)))
  const logo = { bytes: await filled(40, 40, '#f0f'), seen: 0 }
  valued(await saveSiteSettings(olga, siteSettings.parse({ ...settings, revision: 1 }), logo))
}

/** How many pixels have about this color. */
function areaOf(pixels: Buffer, color: number[]): number {
  let area = 0
  for (let at = 0; at < pixels.length; at += 3)
    if (color.every((value, channel) => Math.abs((pixels[at + channel] ?? 0) - value) < 12)) area += 1
  return area
}

it.each(['red', '#12345', '#123456;color:red'])('refuses the accent color %j', (accent) => {
  expect(siteSettings.safeParse({ ...settings, accent }).error?.issues).toMatchObject([{ path: ['accent'] }])
})

it('saves the logo with the settings, or neither if someone else changed the logo', async () => {
  const olga = await aMember('Olga', 'organizer')
  const bytes = await filled(40, 40, '#f0f')
  const save = (revision: number, name: string, logo?: LogoChange) =>
    saveSiteSettings(olga, siteSettings.parse({ ...settings, revision, name }), logo)
  valued(await save(0, 'One'))

  valued(await save(1, 'Two', { bytes, seen: 0 }))
  expect(codeOf(await save(2, 'Three', { bytes: null, seen: 0 }))).toBe('edited-meanwhile')
  expect(codeOf(await save(1, 'Three', { bytes: null, seen: 1 }))).toBe('edited-meanwhile')
  expect(await getSite()).toMatchObject({ name: 'Two', logoVersion: 1 })

  valued(await save(2, 'Three'))
  expect(await getSite()).toMatchObject({ name: 'Three', logoVersion: 1 })

  valued(await save(3, 'Four', { bytes: null, seen: 1 }))
  expect(await getSite()).toMatchObject({ name: 'Four', logoVersion: null })

  const logoActs = await db().auditEntry.findMany({ where: { act: { startsWith: 'logo' } }, orderBy: { act: 'desc' } })
  expect(logoActs).toMatchObject([{ act: 'logo-saved' }, { act: 'logo-removed' }])
})

it.each([
  [160, 90, 552 * 311],
  [50, 100, 279 * 558],
])('draws logo, color and all of a %i x %i cover in the link preview', async (width, height, area) => {
  await brandSite()
  const { slug } = await anEvent({ coverId: await aCover(width, height) })
  const answer = await getPreview(request, { params: Promise.resolve({ slug }) })
  const pixels = await sharp(await answer.arrayBuffer())
    .removeAlpha()
    .raw()
    .toBuffer()
  expect(areaOf(pixels, [0, 255, 0]) / area).toBeCloseTo(1, 1)
  expect(areaOf(pixels, [255, 0, 255])).toBeGreaterThan(4000)
  expect(areaOf(pixels, [0xbe, 0x12, 0x3c])).toBeGreaterThan(20_000)
})

it('puts logo, color and cover in an email', async () => {
  await brandSite()
  const event = await anEvent({ coverId: await aCover(160, 90), coverAlt: '"><b>' })
  const link = { label: 'Open', url: env().siteUrl }
  const site = await getSite()
  const { html, text } = renderMail('Hello', site, [await eventCard(event, site, false), { link }], '')
  expect(html).toContain(`src="${env().siteUrl}/logo?v=1&amp;as=banner"`)
  expect(html).toContain(`src="${env().siteUrl}/covers/${event.id}" width="160" alt="&quot;&gt;&lt;b&gt;"`)
  expect(html).toContain('bgcolor="#be123c"')
  expect(text.startsWith(event.title)).toBe(true)
  const plain = await anEvent()
  const cover = { url: `${env().siteUrl}/covers/${plain.id}`, alt: '' }
  expect(await eventCard(plain, site, false)).toMatchObject({ cover, canceled: false })
  expect(await eventCard({ ...plain, status: 'draft' }, site, false)).toMatchObject({ cover: undefined })
  expect(await eventCard({ ...plain, status: 'cancelled' }, site, false)).toMatchObject({ canceled: true })
})

it('serves the current cover to sent emails, but not that of a draft', async () => {
  const { id } = await anEvent({ coverId: await aCover(160, 90), status: 'draft' })
  const ask = () => getCover(request, { params: Promise.resolve({ eventId: id }) })
  expect((await ask()).status).toBe(404)
  await db().event.update({ where: { id }, data: { status: 'published', coverId: await aCover(50, 50) } })
  expect(await sharp(await (await ask()).arrayBuffer()).metadata()).toMatchObject({ format: 'jpeg', width: 50 })
})
