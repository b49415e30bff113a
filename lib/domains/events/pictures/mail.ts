import type { PictureView } from '#domains/site/pictures/rules'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { readCover } from './store.ts'
import { generatedCoverSize } from './view.ts'

/**
 * A published event's cover for emails, as the absolute URL of a JPEG or PNG. A generated cover has a ratio of 1.9:1,
 * and no alt text because it is decorative. For a draft, the URL returns 404.
 */
export async function coverImageForMail({ id, coverId }: { id: string; coverId: string | null }): Promise<PictureView> {
  const cover = (coverId && (await readCover({ of: 'event', id }))) || { ...generatedCoverSize, alt: '' }
  return { ...cover, url: env().siteUrl + paths.mailCover(id) }
}
