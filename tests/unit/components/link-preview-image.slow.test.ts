import { inflateSync } from 'node:zlib'
import sharp from 'sharp'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { eventPreviewContent, notesPreviewContent } from '#components/events/link-preview-content.ts'
import { isInSiteFonts, type LinkPreviewContent, LinkPreviewImage } from '#components/ui/link-preview-image.tsx'
import { canDrawText, drawText } from '#lib/images/draw-text'
import { renderPreviewPng } from '#lib/images/link-preview'
import { isDrawnBySharp } from '#tests/support/sites/is-drawn-by-sharp'

// @not-in-check because it draws many pictures.

const facts: LinkPreviewContent = {
  kicker: 'Distributed Systems Coffee Chat',
  title: 'Distributed Systems Coffee Chat',
  fallbackTitle: 'Thursday, December 10, 2026',
  lines: ['Thursday, December 10', '6:00\u00a0PM PT, online'],
  count: '14 of 20 seats taken',
  total: 20,
  filled: 14,
}

// For missing glyphs, the renderer requests fonts from other sites, so our fonts must have every character that we allow.
// (It also uses fetch for data: URLs of its own.)
const { fetch } = globalThis
const asked: string[] = []
beforeEach(() => {
  asked.length = 0
  vi.stubGlobal('fetch', (address: string) => {
    if (address.startsWith('data:')) return fetch(address)
    asked.push(address)
    return Promise.reject(new Error('pictures must not send requests'))
  })
})
afterEach(() => vi.unstubAllGlobals())

async function draw(change: Partial<LinkPreviewContent>): Promise<Buffer> {
  const png = Buffer.from(await renderPreviewPng(LinkPreviewImage({ ...facts, ...change })))
  expect(png.subarray(1, 4).toString()).toBe('PNG')
  expect([png.readUInt32BE(16), png.readUInt32BE(20)]).toEqual([1200, 630])
  expect(asked).toEqual([])
  return png
}

const everything = Array.from({ length: 0x2200 }, (_, at) => String.fromCodePoint(at))
  .filter((sign) => /\S/.test(sign) && isInSiteFonts(sign))
  .join(' ')

describe('a link preview', () => {
  it.each([
    ['a usual title', 'Distributed Systems Coffee Chat'],
    ['an endless title', 'Consensus, clocks and coffee: '.repeat(40)],
    ['an unbroken title', 'W'.repeat(300)],
    ['emoji', '☕️ Coffee 👩🏽‍💻 and 🇩🇪 flags #️⃣ ©'],
    ['emoji alone', '☕️🫖'],
    ['Japanese', '分散システム珈琲会'],
    ['Arabic', 'قهوة الأنظمة الموزعة'],
    ['a few letters among Latin ones', 'Kaffee mit Σωκράτης'],
    ['letters made of several', 'Z̷̢͐a̴l̸g̵o̶ naïve Ångström'],
    ['nothing', ''],
    ['markup', '<script>alert(1)</script> & "quotes" {braces}'],
  ])('is rendered for %s without network requests', async (_, title) => {
    await draw({ title, kicker: title, lines: [title] })
  })

  it('has a glyph for every allowed character in each font', async () => {
    for (let from = 0; from < everything.length; from += 400)
      await draw({ title: everything.slice(from, from + 400), lines: [everything.slice(from, from + 400)] })
  })

  it.each([
    [0, 7],
    [24, 24],
    [31, 40],
    [900, 1000],
  ])('is rendered for %d of %d people', async (filled, total) => {
    await draw({ filled, total })
  })

  it('is drawn by sharp, which leaves the event loop free', async () => {
    expect(isDrawnBySharp(await draw({}))).toBe(true)
  })

  it.each(['logo', 'cover'])('takes no SVG as its %s, since sharp would run it through native code', async (place) => {
    const bytes = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>')
    const images = { [place]: { bytes, type: 'image/svg+xml', width: 9, height: 9 } }

    await expect(renderPreviewPng(LinkPreviewImage(facts, images))).rejects.toThrow('image/svg+xml')
  })

  it('changes when one more seat is taken', async () => {
    const pixels = (png: Buffer) => inflateSync(idat(png))
    expect(pixels(await draw({ filled: 3 })).equals(pixels(await draw({ filled: 4 })))).toBe(false)
  })
})

describe('the preview of a community', () => {
  const event = {
    title: 'Chat #04',
    status: 'published',
    mode: 'online',
    timeZone: 'UTC',
    hasTime: true,
    startsAt: '2027-01-01T18:00:00Z',
    going: 3,
    came: 3,
    capacity: 9,
  } as const
  const site = { name: 'Quorum', hourCycle: 'h12', accent: '#ffdd00', logoVersion: null } as const
  const recap = (name: string, topics: string[]) => draw(notesPreviewContent(event, { ...site, name }, topics))

  it.each([
    'Distributed Systems Coffee Cha',
    'The Greater Seattle Area Distributed Systems and Reliability Engineering Societ',
  ])('shows the last letter of “%s…” on the recap', async (name) =>
    expect((await recap(`${name}t`, ['Tea'])).equals(await recap(`${name}y`, ['Tea']))).toBe(false),
  )

  it('shows the third topic on the recap, and skips those that it cannot draw', async () => {
    const [one, other] = [
      await recap('Q', ['قهوة', 'A', 'B', 'Clocks']),
      await recap('Q', ['قهوة', 'A', 'B', 'Queues']),
    ]
    expect(one.equals(other)).toBe(false)
  })

  it('keeps a light accent true', async () => {
    const pixels = await sharp(await draw(eventPreviewContent(event, site, false)))
      .raw()
      .toBuffer()
    expect([...pixels.subarray(0, 3)]).toEqual([0xff, 0xdd, 0])
  })
})

/** The compressed pixels of a PNG. */
function idat(png: Buffer): Buffer {
  const parts: Buffer[] = []
  for (let at = 8; at < png.length; at += png.readUInt32BE(at) + 12)
    if (png.subarray(at + 4, at + 8).toString() === 'IDAT')
      parts.push(png.subarray(at + 8, at + 8 + png.readUInt32BE(at)))
  return Buffer.concat(parts)
}

describe('a text that the site’s fonts lack', () => {
  it.each(['Кава про черги: Її, Щ', 'Καφές Ξ', 'Agile ≠ Scrum → ₹1 ≤ №', 'I ❤️ ☕'])(
    'can be drawn on any server: %s',
    async (text) => {
      expect([isInSiteFonts(text), await canDrawText(text)]).toEqual([false, true])
    },
  )

  it.each(['\u0378', '\u{50000}'])('is not drawn with a character that no font has', async (character) => {
    expect(await canDrawText(`Tea ${character}`)).toBe(false)
  })

  it('keeps its signs, and stays text', async () => {
    const pictureOf = async (title: string) =>
      Buffer.from(
        await renderPreviewPng(
          LinkPreviewImage({ ...facts, title }, {}, { drawable: new Set([title]), draw: drawText }),
        ),
      )
    expect((await pictureOf('<b>A & ≠ B')).equals(await pictureOf('<b>A & → B'))).toBe(false)
    expect(asked).toEqual([])
  })

  it('fits its lines, however long it is', async () => {
    const { width, height } = await drawText('Щ'.repeat(300), {
      size: 30,
      bold: true,
      color: '#000',
      width: 400,
      lines: 2,
    })
    expect([width <= 402, height <= 78]).toEqual([true, true])
  })
})
