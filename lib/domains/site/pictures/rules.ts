import { fail, ok, type Result } from '#lib/result'
import { t } from '#lib/translation/t'

/** A stored picture, as pages and the API show it. `url` is a path on this site. */
export type PictureView = { url: string; alt: string; width: number; height: number }

/** The longest side of each stored size, in pixels. A view's `width` and `height` are those of the large one. */
export const pictureSides = { large: 1600, small: 800 } as const
export type PictureSize = keyof typeof pictureSides

export function srcsetOf({ url, width, height }: PictureView): string {
  const small = Math.round(width * Math.min(1, pictureSides.small / Math.max(width, height)))
  return small === width ? `${url} ${width}w` : `${url}?size=small ${small}w, ${url} ${width}w`
}

/** A cover's version, which forms send as `coverSeen` to detect concurrent edits. A new picture has a new URL. */
export const coverVersion = (cover: { url: string; alt: string } | null): string =>
  cover ? `${cover.url} ${cover.alt}` : ''

/** The types of pictures that we read. No SVG, because it can contain scripts. */
export type PictureType = 'image/png' | 'image/jpeg' | 'image/webp' | 'image/gif' | 'image/avif'

/** What an uploaded picture is for. The value is also the name of its form field, and part of its refusal codes. */
export type PictureUse = 'logo' | 'picture'

/** The limits of an uploaded picture. They are above what phones produce, since the server shrinks each upload. */
export const maxPictureBytes = 25 * 1024 * 1024
export const maxPicturePixels = 100_000_000

/** The message for a file that is too large. The browser shows it before the upload, and the server after. */
export const pictureTooLarge = () => t('That picture is over 25 MB. Choose a smaller one.')

const startsWith = (bytes: Uint8Array, signature: readonly number[], at = 0) =>
  signature.every((byte, index) => bytes[at + index] === byte)

const png = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]
const jpeg = [0xff, 0xd8, 0xff]
const riff = [0x52, 0x49, 0x46, 0x46]
const webp = [0x57, 0x45, 0x42, 0x50]
const gif = [0x47, 0x49, 0x46, 0x38]

/** The format codes ("brands") in a HEIF header, which tell AVIF from the iPhone's HEIC. Empty for other files. */
function readHeifFormatCodes(bytes: Uint8Array): string[] {
  const box = String.fromCharCode(...bytes.subarray(4, Math.min(bytes[3] ?? 0, 64)))
  return box.startsWith('ftyp') ? (box.slice(4).match(/[\s\S]{4}/g) ?? []) : []
}

/** Detects the type of a picture by its first bytes, since names and headers can be wrong. Null for other files. */
export function pictureTypeOf(bytes: Uint8Array): PictureType | null {
  if (startsWith(bytes, png)) return 'image/png'
  if (startsWith(bytes, jpeg)) return 'image/jpeg'
  if (startsWith(bytes, gif)) return 'image/gif'
  if (startsWith(bytes, riff) && startsWith(bytes, webp, 8)) return 'image/webp'
  return readHeifFormatCodes(bytes).some((brand) => brand === 'avif' || brand === 'avis') ? 'image/avif' : null
}

const refuse = (use: PictureUse, kind: 'invalid' | 'too-large', code: string, message: string): Result<never> =>
  fail(kind, code, message, { fields: { [use]: [message] } })

/** Returns a picture's type. Refuses files that are too large or are not pictures. */
export function checkPicture(bytes: Uint8Array, use: PictureUse): Result<PictureType> {
  if (bytes.length === 0) return noPictureChosenError(use)
  if (bytes.length > maxPictureBytes) return refuse(use, 'too-large', `${use}-too-large`, pictureTooLarge())
  const type = pictureTypeOf(bytes)
  if (type) return ok(type)
  // HEIC gets its own message: its codec is patented, so we cannot decode it.
  return readHeifFormatCodes(bytes).some((brand) => /^(?:hei[cxms]|hev[cxms]|mif1|msf1)$/.test(brand))
    ? refuse(
        use,
        'invalid',
        `not-a-${use}`,
        t('We can’t read HEIC pictures. Save it as JPEG or PNG, then choose it again.'),
      )
    : refuse(use, 'invalid', `not-a-${use}`, t('We can’t read that file. Choose a PNG, JPEG, or WebP picture.'))
}

export function noPictureChosenError(use: PictureUse): Result<never> {
  return refuse(use, 'invalid', `no-${use}`, t('Choose a picture first.'))
}

export function unreadablePictureError(use: PictureUse): Result<never> {
  return refuse(
    use,
    'invalid',
    `not-a-${use}`,
    t('That picture is damaged, so we can’t read it. Choose another PNG, JPEG, or WebP picture.'),
  )
}

/** Checks a picture’s size in pixels, as given in its header. */
export function checkPictureSize(width: number, height: number, use: PictureUse): Result<null> {
  if (width * height <= maxPicturePixels) return ok(null)
  const millions = Math.ceil((width * height) / 1_000_000)
  const message = t('That picture has {millions, number} megapixels. Choose one with up to 100.', { millions })
  return refuse(use, 'too-large', `${use}-too-large`, message)
}

/** A picture's metadata, as the library sharp reports it. */
type Header = {
  width: number
  height: number
  format: string
  isProgressive: boolean
  /** `ushort` for 16 bits. */
  depth?: string
  chromaSubsampling?: string | undefined
}

/**
 * Refuses a picture whose decoding would run the server out of memory. Ordinary JPEGs and PNGs always pass, since they
 * are decoded in strips.
 * @param free - the free memory in bytes
 */
export function checkPictureMemory(header: Header, free: number, use: PictureUse): Result<null> {
  const perPixel = decodingBytesPerPixel(header) * (header.depth === 'ushort' ? 2 : 1)
  if (perPixel === 0 || header.width * header.height * perPixel <= free) return ok(null)
  const message = t('This server has too little memory for that picture. Make it smaller, then choose it again.')
  return refuse(use, 'too-large', `${use}-too-large`, message)
}

/** The memory per pixel that decoding needs, measured on 24 megapixels. 0 for formats that are decoded in strips. */
function decodingBytesPerPixel({ format, isProgressive, chromaSubsampling }: Header): number {
  if (format === 'heif') return 18
  if (format === 'webp') return 4
  if (format !== 'gif' && !isProgressive) return 0
  return chromaSubsampling === '4:2:0' ? 3 : 6
}
