import sharp, { type Sharp } from 'sharp'
import { expect, it, onTestFinished, vi } from 'vitest'
import { convertPictureToPngOrJpeg, resizePictureForStorage } from '#domains/site/pictures/queries'
import { checkPictureMemory, checkPictureSize, pictureTypeOf, srcsetOf } from '#domains/site/pictures/rules'
import type { NewPicture } from '#domains/site/pictures/store'
import { promptly } from '#tests/support/text/fuzz'

const canvas = (width: number, height: number, background = '#a06050') =>
  sharp({ create: { width, height, channels: 3, background } })
const bytesOf = async (picture: Sharp) => Uint8Array.from(await picture.toBuffer())

async function prepared(bytes: Uint8Array<ArrayBuffer>): Promise<NewPicture> {
  const made = await resizePictureForStorage(bytes)
  if (!made.ok) throw new Error(made.failure.message)
  return made.value
}

/** The color in the middle of a picture, with each channel from 0 to 255. */
async function middleOf(bytes: Uint8Array): Promise<number[]> {
  const { data, info } = await sharp(bytes).removeAlpha().raw().toBuffer({ resolveWithObject: true })
  const at = (Math.floor(info.height / 2) * info.width + Math.floor(info.width / 2)) * info.channels
  return [...data.subarray(at, at + 3)]
}

const near = (color: number[]) => color.map((value) => expect.closeTo(value, -1.4))

it.each([
  ['a JPEG for print (CMYK)', () => canvas(300, 200).toColourspace('cmyk').jpeg()],
  ['a PNG with 16 bits', () => canvas(300, 200).toColourspace('rgb16').png()],
  ['an AVIF', () => canvas(300, 200).avif()],
  ['a GIF', () => canvas(300, 200).gif()],
  ['a progressive JPEG', () => canvas(300, 200).jpeg({ progressive: true })],
])('converts %s with its colors', async (_what, picture) => {
  const made = await prepared(await bytesOf(picture()))
  expect(made).toMatchObject({ width: 300, height: 200 })
  expect(await middleOf(made.large)).toEqual(near([0xa0, 0x60, 0x50]))
})

it('shows the first picture of an animation', async () => {
  const frames = await Promise.all(['#a06050', '#2030c0'].map((color) => canvas(30, 20, color).png().toBuffer()))
  const moving = await bytesOf(sharp(frames, { join: { animated: true } }).webp({ lossless: true }))
  const made = await prepared(moving)
  expect(made).toMatchObject({ width: 30, height: 20 })
  expect(await middleOf(made.large)).toEqual(near([0xa0, 0x60, 0x50]))
})

it('names the cause if a picture cannot be read', async () => {
  const photo = await bytesOf(
    sharp({
      create: {
        width: 900,
        height: 600,
        channels: 3,
        background: 'red',
        noise: { type: 'gaussian', mean: 128, sigma: 30 },
      },
    }).jpeg(),
  )
  expect(await resizePictureForStorage(photo.slice(0, photo.length / 2))).toMatchObject({
    failure: { code: 'not-a-picture', fields: { picture: [/damaged/] } },
  })
  const heic = Uint8Array.from(Buffer.from('\0\0\0\u0018ftypheic\0\0\0\0mif1heic'))
  expect(await resizePictureForStorage(heic)).toMatchObject({ failure: { message: expect.stringContaining('HEIC') } })
})

it('tells AVIF from HEIC by all formats that a file names', () => {
  const file = (brands: string) =>
    Uint8Array.from(Buffer.from(`\0\0\0${String.fromCharCode(8 + brands.length)}ftyp${brands}`))
  expect(pictureTypeOf(file('avif\0\0\0\0mif1miaf'))).toBe('image/avif')
  expect(pictureTypeOf(file('mif1\0\0\0\0avifmiaf'))).toBe('image/avif')
  expect(pictureTypeOf(file('mif1\0\0\0\0heic'))).toBeNull()
  expect(pictureTypeOf(file('qt  \0\0\0\0'))).toBeNull()
})

it('offers browsers two sizes, but only one of a small picture', () => {
  const picture = { url: '/pictures/1', alt: '', width: 1600, height: 1200 }
  expect(srcsetOf(picture)).toBe('/pictures/1?size=small 800w, /pictures/1 1600w')
  expect(srcsetOf({ ...picture, width: 600, height: 400 })).toBe('/pictures/1 600w')
})

it.each([
  ['cover', 1600, 900, { format: 'jpeg', width: 1024, height: 576 }],
  ['cover', 1600, 1, { format: 'jpeg', width: 1024, height: 1 }],
  ['cover', 1, 1600, { format: 'jpeg', width: 1, height: 1024 }],
  ['icon', 720, 1, { format: 'png', width: 192, height: 192 }],
  ['app', 30, 20, { format: 'png', width: 512, height: 512 }],
  ['banner', 200, 100, { format: 'png', width: 192, height: 96 }],
  ['banner', 720, 1, { format: 'png', width: 576, height: 96 }],
  ['banner', 1, 288, { format: 'png', width: 1, height: 96 }],
] as const)('makes the %s copy of %i x %i pixels', async (kind, width, height, expected) => {
  const stored = await bytesOf(canvas(width, height).webp())
  const { bytes } = await promptly(() => convertPictureToPngOrJpeg(stored, kind))
  expect(await sharp(bytes).metadata()).toMatchObject(expected)
})

it.each([
  ['#111111', [255, 255, 255]],
  ['#0050c8', [255, 255, 255]],
  ['#ffffff', [23, 30, 45]],
  ['#ffb000', [23, 30, 45]],
])('puts a drawing in %s on a background that shows it in both themes', async (ink, background) => {
  const ring = `<svg width="200" height="200"><circle cx="100" cy="100" r="80" fill="none" stroke="${ink}" stroke-width="9"/></svg>`
  const { large, small } = await prepared(await bytesOf(sharp(Buffer.from(ring)).png()))
  for (const file of [large, small]) {
    expect((await sharp(file).metadata()).hasAlpha).toBe(false)
    expect(await middleOf(file)).toEqual(near(background))
  }
})

it('counts a picture with 16 bits double', async () => {
  const fits = async (space: string) => {
    const bytes = await canvas(10, 10).toColourspace(space).png({ progressive: true }).toBuffer()
    return checkPictureMemory(await sharp(bytes).metadata(), 1000, 'picture').ok
  }
  expect([await fits('srgb'), await fits('rgb16')]).toEqual([true, false])
})

it('keeps 300 MB free beside the embedded database, but always takes ordinary JPEGs and PNGs', async () => {
  const limit = vi.spyOn(process, 'constrainedMemory')
  onTestFinished(() => {
    limit.mockRestore()
    vi.unstubAllEnvs()
  })
  const takes = async (picture: Sharp, spareMb: number, databaseUrl = '') => {
    const bytes = await bytesOf(picture)
    vi.stubEnv('DATABASE_URL', databaseUrl)
    limit.mockImplementation(() => process.memoryUsage.rss() + spareMb * 1_000_000)
    return (await resizePictureForStorage(bytes)).ok
  }
  const progressive = () => canvas(1_000, 1_000).jpeg({ progressive: true })

  expect([await takes(progressive(), 290), await takes(progressive(), 320)]).toEqual([false, true])
  expect(await takes(progressive(), 20, 'postgresql://db.example.org/quorum')).toBe(true)
  expect([await takes(canvas(1_000, 1_000).jpeg(), 0), await takes(canvas(1_000, 1_000).png(), 0)]).toEqual([
    true,
    true,
  ])
})

it('never says that a refused picture has as many pixels as are allowed', () => {
  expect(checkPictureSize(10_010, 10_000, 'picture')).toMatchObject({
    failure: { message: expect.stringContaining('101 megapixels') },
  })
})
