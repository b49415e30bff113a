import { createHash } from 'node:crypto'
import pLimit from 'p-limit'
import type { Sharp, SharpConstructor } from 'sharp'
import { loadSharp } from '#lib/images/load-sharp'
import { lruCache } from '#lib/lru'
import { ok, type Result } from '#lib/result'
import { usableMemory } from '../../../programs/memory.mjs'
import {
  checkPicture,
  checkPictureMemory,
  checkPictureSize,
  maxPictureBytes,
  maxPicturePixels,
  type PictureUse,
  pictureSides,
  unreadablePictureError,
} from './rules.ts'
import type { NewPicture } from './store.ts'

export type Bytes = Uint8Array<ArrayBuffer>

/** An uploaded picture that can be decoded. `upright` starts a sharp pipeline, rotated by the EXIF orientation. */
export type Upload = { open: SharpConstructor; upright: () => Sharp; hasAlpha: boolean }

const decodeTimeout = { seconds: 20 }

/** Reads the bytes of the picture uploaded in a form's field. Empty if there is none. */
export async function readUploadedPicture(form: unknown, field: string): Promise<Bytes> {
  const file = form instanceof FormData ? form.get(field) : null
  // One byte over the limit is enough to refuse the file, so read no more.
  return file instanceof File
    ? new Uint8Array(await file.slice(0, maxPictureBytes + 1).arrayBuffer())
    : new Uint8Array()
}

const oneAtATime = pLimit(1)

/**
 * Validates an uploaded picture and converts it with `draw`. The results have none of the upload's metadata, such as
 * its location. Converts one picture at a time, since a large one needs several hundred MB of memory.
 */
export async function convertPicture<T>(
  bytes: Bytes,
  use: PictureUse,
  draw: (upload: Upload) => Promise<T>,
): Promise<Result<T>> {
  const type = checkPicture(bytes, use)
  if (!type.ok) return type
  return oneAtATime(() => decodeAndTransformPicture(bytes, use, draw))
}

async function decodeAndTransformPicture<T>(
  bytes: Bytes,
  use: PictureUse,
  draw: (upload: Upload) => Promise<T>,
): Promise<Result<T>> {
  const open = await loadSharp()
  try {
    // Ignores warnings, since cameras write files that violate the standard but display well.
    const options = { sequentialRead: true, failOn: 'error' } as const
    const header = await open(bytes, { ...options, limitInputPixels: false }).metadata()
    const { width, height, hasAlpha } = header
    const size = checkPictureSize(width, height, use)
    if (!size.ok) return size
    const fits = checkPictureMemory(header, freeMemory(), use)
    if (!fits.ok) return fits
    const upright = () =>
      open(bytes, { ...options, limitInputPixels: maxPicturePixels, autoOrient: true }).timeout(decodeTimeout)
    return ok(await draw({ open, upright, hasAlpha }))
  } catch {
    return unreadablePictureError(use)
  }
}

/** In bytes: what stays free beside the embedded PostgreSQL, for it, the system and a proxy. */
const reservedMemory = 300_000_000

/** The bytes left of the machine's or container's memory. Not `process.availableMemory`, which counts cached files as used. */
function freeMemory(): number {
  const limit = usableMemory()
  return limit - process.memoryUsage.rss() - (process.env.DATABASE_URL ? 0 : reservedMemory)
}

const within = (side: number) => ({ width: side, height: side, fit: 'inside', withoutEnlargement: true }) as const

/** The dark background that is put behind a light picture with transparent parts. */
export const darkBackground = '#171e2d'

/** The lightness of a picture's non-transparent part, and that part's share of the picture. Both from 0 to 1. */
export async function measureLightness(picture: Sharp): Promise<{ lightness: number; coverage: number }> {
  const data = await picture.resize(32, 32, { fit: 'inside' }).ensureAlpha().raw().toBuffer()
  let [light, seen] = [0, 0]
  for (let at = 0; at < data.length; at += 4) {
    const [red = 0, green = 0, blue = 0, alpha = 0] = data.subarray(at, at + 4)
    light += ((0.2126 * red + 0.7152 * green + 0.0722 * blue) / 255) * alpha
    seen += alpha
  }
  return { lightness: seen > 0 ? light / seen : 0, coverage: seen / 255 / (data.length / 4) }
}

export async function resizePictureForStorage(bytes: Bytes): Promise<Result<NewPicture>> {
  return convertPicture(bytes, 'picture', async ({ open, upright, hasAlpha }) => {
    // Decode the upload once and make both stored sizes from its pixels, because decoding is the slowest step.
    const { data, info } = await upright()
      .resize(within(pictureSides.large))
      .raw()
      .toBuffer({ resolveWithObject: true })
    const { width, height, channels } = info
    const pixels = () => open(data, { raw: { width, height, channels } })
    // Adds a background, since a transparent drawing would be invisible in either the light or the dark theme.
    const background = hasAlpha && (await measureLightness(pixels())).lightness > 0.55 ? darkBackground : '#fff'
    const sized = async (side: number) => {
      const picture = pixels().flatten({ background }).resize(within(side))
      return Uint8Array.from(await picture.webp({ quality: 82, smartSubsample: true }).toBuffer())
    }
    return { width, height, large: await sized(pictureSides.large), small: await sized(pictureSides.small) }
  })
}

const square = (side: number) => (picture: Sharp) =>
  picture.resize(side, side, { fit: 'contain', background: '#fff' }).png()

/** Copies of stored pictures for programs that can't read WebP: Outlook, home screens and next/og. None is cropped. */
const copies = {
  thumbnail: square(112),
  icon: square(192),
  app: square(512),
  // The logo banner is always 96 pixels high, so that an email needs to state only the height.
  banner: (picture: Sharp, ratio: number) =>
    picture.resize(Math.min(576, Math.ceil(96 * ratio)), 96, { fit: 'contain', background: '#fff' }).png(),
  cover: (picture: Sharp) => picture.resize(within(1024)).jpeg({ quality: 85 }),
  // Converts one of our own SVG drawings.
  drawing: (picture: Sharp) => picture.resize({ width: 1140 }).png(),
}

export type PictureCopy = { bytes: Bytes; type: string; width: number; height: number }

/** Caches the latest PNG and JPEG conversions, since every recipient of an email requests the same picture. */
const copyCache = lruCache<Promise<PictureCopy>>(32)

/** Converts a stored picture to PNG or JPEG with a white background, in the size and format that `kind` names. */
export function convertPictureToPngOrJpeg(bytes: Bytes, kind: keyof typeof copies): Promise<PictureCopy> {
  const key = createHash('sha256').update(kind).update(bytes).digest('base64')
  return copyCache(key, () => encodePictureOnWhite(bytes, kind))
}

async function encodePictureOnWhite(bytes: Bytes, kind: keyof typeof copies): Promise<PictureCopy> {
  const picture = (await loadSharp())(bytes).flatten({ background: '#fff' })
  const { width, height } = await picture.metadata()
  const { data, info } = await copies[kind](picture, width / height).toBuffer({ resolveWithObject: true })
  return { bytes: Uint8Array.from(data), type: `image/${info.format}`, width: info.width, height: info.height }
}
