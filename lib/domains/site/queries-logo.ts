import type { Sharp, SharpConstructor } from 'sharp'
import {
  type Bytes,
  convertPicture,
  convertPictureToPngOrJpeg,
  darkBackground,
  measureLightness,
  type PictureCopy,
} from '#domains/site/pictures/queries'
import type { Actor } from '#lib/auth/actor'
import { organizersOnly, type Result } from '#lib/result'
import { t } from '#lib/translation/t'
import { mayEditSite } from './policy.ts'
import { getLogo } from './queries.ts'

/** The logo's maximum size in pixels: three times its largest size on a page, for high-resolution screens. */
const maxLogoSize = { width: 720, height: 288 }

/** Converts an uploaded picture into a logo: upright, small and without metadata. */
export async function prepareLogo(actor: Actor, bytes: Bytes): Promise<Result<Bytes>> {
  return mayEditSite(actor) ? convertLogo(bytes) : organizersOnly(t('Only organizers can change site settings.'))
}

/** Like `prepareLogo`, for a caller that has already checked permissions. */
export async function convertLogo(bytes: Bytes): Promise<Result<Bytes>> {
  return convertPicture(bytes, 'logo', async ({ open, upright, hasAlpha }) => {
    const picture = upright().resize({ ...maxLogoSize, fit: 'inside', withoutEnlargement: true })
    const logo = hasAlpha ? await addBackgroundIfLight(open, await picture.png().toBuffer()) : picture
    return Uint8Array.from(await logo.webp({ quality: 90, smartSubsample: true }).toBuffer())
  })
}

/** Adds a dark background to a light, transparent logo, since most pages are light. */
async function addBackgroundIfLight(open: SharpConstructor, bytes: Buffer): Promise<Sharp> {
  const { lightness, coverage } = await measureLightness(open(bytes))
  const isLight = lightness > 0.8 && coverage < 0.98
  if (!isLight) return open(bytes)
  const edge = 16
  const withBackground = await open(bytes)
    .extend({ top: edge, bottom: edge, left: edge, right: edge, background: { r: 0, g: 0, b: 0, alpha: 0 } })
    .flatten({ background: darkBackground })
    .png()
    .toBuffer()
  return open(withBackground)
}

export async function getPreviewLogo(): Promise<PictureCopy | null> {
  const logo = await getLogo()
  return logo && convertPictureToPngOrJpeg(logo.bytes, 'banner')
}
