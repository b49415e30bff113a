import { randomBytes } from 'node:crypto'
import { createElement, type ReactElement } from 'react'
import sharp from 'sharp'
import { describe, expect, it, onTestFinished } from 'vitest'
import { coverColors } from '#domains/events/pictures/view-colors'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { respondWithPreview } from '#lib/images/link-preview'
import { anEvent } from '#tests/support/community/factories'
import { GET as pictureOfEvent } from '../../../app/(site)/events/[slug]/picture.png/route.ts'
import { GET as pictureOfNotes } from '../../../app/(site)/notes/[slug]/picture.png/route.ts'
import { GET as pictureOfSite } from '../../../app/(site)/picture.png/route.ts'

const ask = (headers: Record<string, string> = {}) => new Request('http://127.0.0.1/picture.png', { headers })
const at = (slug: string) => ({ params: Promise.resolve({ slug }) })

async function someNotes(event: Event, status: 'draft' | 'published'): Promise<void> {
  const root = { type: 'root', children: [] }
  await db().notes.create({ data: { eventId: event.id, markdown: '', tree: root, status } })
}

async function expectPicture(answer: Response): Promise<void> {
  expect(answer.status).toBe(200)
  expect(answer.headers.get('content-type')).toBe('image/png')
  expect(answer.headers.get('cache-control')).toBe('public, max-age=300')
  const png = Buffer.from(await answer.arrayBuffer())
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1200, 630])
}

describe('link previews', () => {
  it('exist for the site without and with a next event, for events and notes', async () => {
    await expectPicture(await pictureOfSite(ask()))
    const event = await anEvent({ title: '☕️ 分散 '.repeat(12), capacity: 40 })
    await someNotes(event, 'published')
    await expectPicture(await pictureOfSite(ask()))
    await expectPicture(await pictureOfEvent(ask(), at(event.slug)))
    await expectPicture(await pictureOfNotes(ask(), at(event.slug)))
  })

  it('stay under 300 KB with the grainiest photo', async () => {
    const size = { width: 1200, height: 630 }
    const photo = await sharp(randomBytes(1200 * 630 * 3), { raw: { ...size, channels: 3 } })
      .jpeg()
      .toBuffer()
    const src = `data:image/jpeg;base64,${photo.toString('base64')}`
    const answer = await respondWithPreview(ask(), { src }, () => createElement('img', { src, ...size }))
    const bytes = await answer.arrayBuffer()
    expect(bytes.byteLength).toBeLessThan(300_000)
    expect(answer.headers.get('content-type')).toBe('image/jpeg')
    expect(await sharp(bytes).metadata()).toMatchObject({ format: 'jpeg', ...size })
  })

  it('show the event’s generated cover', async () => {
    const event = await anEvent({ coverSeed: 9001 })
    await someNotes(event, 'published')
    for (const answer of [
      await pictureOfEvent(ask(), at(event.slug)),
      await pictureOfNotes(ask(), at(event.slug)),
      await pictureOfSite(ask()),
    ]) {
      const pixels = await sharp(await answer.arrayBuffer())
        .removeAlpha()
        .raw()
        .toBuffer()
      const colors = pixels.toString('hex').match(/.{6}/g) ?? []
      const top = coverColors(null, 9001).background.slice(1)
      expect(colors.filter((color) => color === top).length).toBeGreaterThan(30_000)
    }
  })

  it('show nothing that is unpublished or missing', async () => {
    const draft = await anEvent({ status: 'draft' })
    const open = await anEvent()
    await someNotes(open, 'draft')
    const answers = [
      await pictureOfEvent(ask(), at(draft.slug)),
      await pictureOfNotes(ask(), at(open.slug)),
      await pictureOfEvent(ask(), at('nothing-here')),
      await pictureOfNotes(ask(), at('../../etc')),
    ]
    expect(answers.map(({ status }) => status)).toEqual([404, 404, 404, 404])
    expect(answers.map(({ headers }) => headers.get('cache-control'))).toEqual(Array(4).fill('no-store'))
  })

  it('are cached until the event changes', async () => {
    const event = await anEvent()
    const etag = (await pictureOfEvent(ask(), at(event.slug))).headers.get('etag') ?? ''
    const again = () => pictureOfEvent(ask({ 'if-none-match': etag }), at(event.slug))
    expect((await again()).status).toBe(304)
    await db().event.update({ where: { id: event.id }, data: { title: 'Another title' } })
    expect((await again()).status).toBe(200)
  })

  // Its 21 pictures take half a minute, and several times as long beside the browser tests.
  it('render one at a time, once per content; excess requests get 503', { timeout: 480_000 }, async () => {
    const events = await Promise.all(Array.from({ length: 23 }, (_, n) => anEvent({ title: `Meeting ${n}` })))
    const [first] = events
    const same = () => pictureOfEvent(ask(), at(first?.slug ?? ''))
    await same()
    // Takes the first of 20 places, and holds up the renderer until all requests have their place or their refusal.
    const gate = Promise.withResolvers<ReactElement>()
    const open = () => gate.resolve(createElement('div'))
    onTestFinished(open)
    const held = respondWithPreview(ask(), { id: first?.id }, () => gate.promise)
    const asked = [...events.map(({ slug }) => pictureOfEvent(ask(), at(slug))), same()]
    let answered = 0
    for (const answer of asked) void answer.then(() => answered++)
    // Two from the cache, and three refusals.
    await expect.poll(() => answered).toBe(5)
    open()
    await held
    const answers = await Promise.all(asked)
    const statuses = answers.map(({ status }) => status)
    expect(statuses.filter((status) => status === 503)).toHaveLength(3)
    expect([statuses[0], statuses.at(-1)]).toEqual([200, 200])
    const late = answers.findIndex(({ status }) => status === 503)
    expect(answers[late]?.headers.get('retry-after')).toBe('10')
    await expectPicture(await pictureOfEvent(ask(), at(events[late]?.slug ?? '')))
  })
})
