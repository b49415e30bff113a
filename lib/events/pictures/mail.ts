import { env } from '../../env.ts'
import { paths } from '../../paths.ts'
import type { PictureView } from '../../site/pictures/view.ts'
import { readCover } from './store.ts'
import { tableSize } from './view.ts'

/**
 * The cover of a published event for emails, with the absolute address of a JPEG or PNG file. A generated cover is 1.9 times as
 * wide as high, and has no description, since it is only decoration. The address of a draft answers 404.
 */
export async function mailCover({ id, coverId }: { id: string; coverId: string | null }): Promise<PictureView> {
  const cover = (coverId && (await readCover({ of: 'event', id }))) || { ...tableSize, alt: '' }
  return { ...cover, url: env().siteUrl + paths.mailCover(id) }
}
