import { env } from '../../env.ts'
import type { MailBlock } from '../../mail/layout.ts'
import { paths } from '../../paths.ts'
import type { PictureView } from '../../site/pictures/view.ts'
import { readCover } from './store.ts'
import { tableSize } from './view.ts'

/**
 * The cover of a published event for emails, with the absolute address of a JPEG or PNG file. A generated cover is 1.9 times as
 * wide as high, and has no description, since it is only decoration. The address of a draft answers 404.
 */
export async function mailCover({ id }: { id: string }): Promise<PictureView> {
  const cover = (await readCover({ of: 'event', id })) ?? { ...tableSize, alt: '' }
  return { ...cover, url: env().siteUrl + paths.mailCover(id) }
}

/** The same for the top of an email. */
export async function coverBlocks(event: { id: string }): Promise<MailBlock[]> {
  return [{ cover: await mailCover(event) }]
}
