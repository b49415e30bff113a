import sharp from 'sharp'
import { expect, it, onTestFinished, vi } from 'vitest'
import { prepareLogo } from '#domains/site/queries-logo'
import { type Actor, visitor } from '#lib/auth/actor'
import { newId } from '#lib/ids'
import { valued } from '#tests/support/community/factories'

const organizer: Actor = {
  kind: 'member',
  id: newId(),
  name: 'Ana',
  email: 'ana@example.org',
  role: 'organizer',
  timeZone: null,
  sessionId: newId(),
}

const canvas = (
  width: number,
  height: number,
  background: string | { r: number; g: number; b: number; alpha: number },
) => sharp({ create: { width, height, channels: typeof background === 'string' ? 3 : 4, background } })
const logoOf = async (picture: Buffer) => valued(await prepareLogo(organizer, Uint8Array.from(picture)))

it("converts a phone's photo: small, upright, without metadata", async () => {
  const photo = await canvas(4032, 3024, 'red')
    .composite([{ input: await canvas(4032, 1000, 'blue').png().toBuffer(), top: 0, left: 0 }])
    .withExif({ IFD0: { Make: 'Phone' }, IFD3: { GPSLatitudeRef: 'N' } })
    // Orientation 6: the stored top is the right side.
    .withMetadata({ orientation: 6 })
    .jpeg()
    .toBuffer()
  const logo = await logoOf(photo)
  expect(logo.length).toBeLessThan(50_000)
  const { width, height, exif, orientation } = await sharp(logo).metadata()
  expect({ width, height, exif, orientation }).toEqual({
    width: 216,
    height: 288,
    exif: undefined,
    orientation: undefined,
  })
  const right = await sharp(logo).extract({ left: 200, top: 100, width: 1, height: 1 }).raw().toBuffer()
  expect(right[2]).toBeGreaterThan(200)
})

it("keeps a small logo's size and transparency", async () => {
  const logo = await canvas(300, 120, { r: 20, g: 30, b: 40, alpha: 0.5 }).png().toBuffer()
  expect(await sharp(await logoOf(logo)).metadata()).toMatchObject({ width: 300, height: 120, hasAlpha: true })
})

it('puts a white transparent logo on a dark background, to be visible on light pages', async () => {
  const white = await canvas(100, 40, { r: 255, g: 255, b: 255, alpha: 1 }).png().toBuffer()
  const logo = await canvas(300, 120, { r: 0, g: 0, b: 0, alpha: 0 })
    .composite([{ input: white }])
    .png()
    .toBuffer()
  const corner = await sharp(await logoOf(logo))
    .extract({ left: 4, top: 4, width: 1, height: 1 })
    .raw()
    .toBuffer()
  expect(Math.max(...corner.subarray(0, 3))).toBeLessThan(80)
})

/** Only the header of a PNG of this size. */
async function claims(width: number, height: number): Promise<Uint8Array<ArrayBuffer>> {
  const { default: zlib } = await import('node:zlib')
  const bytes = Buffer.from(await canvas(1, 1, 'red').png().toBuffer())
  bytes.writeUInt32BE(width, 16)
  bytes.writeUInt32BE(height, 20)
  bytes.writeUInt32BE(zlib.crc32(bytes.subarray(12, 29)), 29)
  return Uint8Array.from(bytes)
}

it.each([
  ['a picture of too many pixels', () => claims(20_000, 20_000), 'logo-too-large', /400 megapixels/],
  ['a damaged picture', () => claims(300, 300), 'not-a-logo', /damaged/],
  ['a text that begins like a JPEG', async () => Uint8Array.from([0xff, 0xd8, 0xff, 65, 66]), 'not-a-logo', /damaged/],
  ['a drawing', async () => Uint8Array.from(Buffer.from('<svg/>')), 'not-a-logo', /Choose a PNG, JPEG, or WebP/],
  ['a HEIC photo', async () => Uint8Array.from(Buffer.from('\0\0\0\u0018ftypheic')), 'not-a-logo', /HEIC/],
])('refuses %s with a clear message', async (_what, file, code, words) => {
  expect(await prepareLogo(organizer, await file())).toMatchObject({
    ok: false,
    failure: { code, fields: { logo: [expect.stringMatching(words)] } },
  })
})

it('refuses a picture that must be decoded whole if the container has no memory for it', async () => {
  onTestFinished(() => void vi.restoreAllMocks())
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(512_000_000)
  vi.spyOn(process.memoryUsage, 'rss').mockReturnValue(510_000_000)
  const [large, small] = [() => canvas(1000, 1000, 'red'), () => canvas(100, 100, 'red')]
  const whole = (picture: typeof large) => [
    picture().jpeg({ progressive: true }),
    picture().png({ progressive: true }),
    picture().webp({ lossless: true, effort: 0 }),
    picture().gif({ effort: 1 }),
    picture().avif({ effort: 0 }),
  ]
  for (const picture of whole(large))
    expect(await prepareLogo(organizer, Uint8Array.from(await picture.toBuffer()))).toMatchObject({
      failure: { code: 'logo-too-large', fields: { logo: [expect.stringContaining('too little memory')] } },
    })
  for (const picture of [large().jpeg(), large().png(), ...whole(small)])
    expect(await sharp(await logoOf(await picture.toBuffer())).metadata()).toMatchObject({ format: 'webp' })
})

it('is for organizers', async () => {
  expect(await prepareLogo(visitor, new Uint8Array())).toMatchObject({ failure: { code: 'organizers-only' } })
})
