import type { Tx } from '#lib/db/client'
import { refuseImportOfFile } from '#lib/import/files/unreadable-file-errors'
import type { SourceFile } from '#lib/import/planned-item-types'
import { ok, type Result } from '#lib/result'
import { type Bytes, convertPicture } from '#lib/site/pictures/queries'
import { type PictureType, pictureTypeOf } from '#lib/site/pictures/rules'
import { createPicture, isPictureStored } from '#lib/site/pictures/store'
import { t } from '#lib/translation/t'
import type { CommunityPlan } from './view.ts'

type Picture = { bytes: Bytes; type: PictureType }

/** Reads and validates an exported picture. It is not re-encoded, which would lose quality with each import. */
async function readExportedPicture(file: SourceFile, only?: PictureType): Promise<Result<Picture>> {
  const bytes = Uint8Array.from(await file.read())
  const type = pictureTypeOf(bytes)
  const opened = await convertPicture(bytes, 'picture', ({ upright }) => upright().resize(8).raw().toBuffer())
  if (opened.ok && type && type === (only ?? type)) return ok({ bytes, type })
  return refuseImportOfFile({
    file: file.path,
    line: null,
    message: t('This picture is damaged. Export the community again.'),
  })
}

export async function readLogoFile(file: SourceFile | null): Promise<Result<Picture | null>> {
  return file ? readExportedPicture(file) : ok(null)
}

/** Stores pictures under their exported ids, which texts refer to. Unused ones are cleaned up later. */
export async function writePictures(
  tx: Tx,
  pictures: CommunityPlan['pictures'],
  advance: (count: number) => void,
): Promise<Result<null>> {
  for (const { id, width, height, ...files } of pictures) {
    advance(1)
    if (await isPictureStored(tx, id)) continue
    const large = await readExportedPicture(files.large, 'image/webp')
    if (!large.ok) return large
    const small = await readExportedPicture(files.small, 'image/webp')
    if (!small.ok) return small
    await createPicture(tx, { width, height, large: large.value.bytes, small: small.value.bytes }, id)
  }
  return ok(null)
}
