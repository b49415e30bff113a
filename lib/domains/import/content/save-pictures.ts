import { unescape as decode } from 'node:querystring'
import { picturePlaceholder } from '#domains/import/markdown/to-site-markdown'
import type { Item, Problem, Source } from '#domains/import/planned-item-types'
import { resizePictureForStorage } from '#domains/site/pictures/queries'
import { maxPictureBytes } from '#domains/site/pictures/rules'
import { createPicture } from '#domains/site/pictures/store'
import type { Tx } from '#lib/db/client'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { updateMarkdownFields } from './page-titles-and-links.ts'

/** Returns a function that stores each picture in an item's texts once, and rewrites the texts to the stored URLs. */
export function makePictureSaver(tx: Tx, source: Source, problems: Problem[]): (item: Item) => Promise<void> {
  const files = new Map(source.files.map((file) => [file.path, file]))
  const urls = new Map<string, string | null>()

  async function save(path: string): Promise<string | null> {
    const file = files.get(path)
    const picture =
      file && file.size <= maxPictureBytes ? await resizePictureForStorage(new Uint8Array(await file.read())) : null
    if (picture?.ok) return paths.storedPicture(await createPicture(tx, picture.value))
    problems.push({
      file: path,
      line: null,
      message: `${t('We left out this picture.')} ${picture ? picture.failure.message : t('It’s over 25 MB.')}`,
    })
    return null
  }

  return async (item) => {
    const wanted: string[] = []
    updateMarkdownFields(item, (markdown) => {
      for (const [, , path = ''] of markdown.matchAll(picturePlaceholder)) wanted.push(path)
      return markdown
    })
    for (const path of wanted) if (!urls.has(path)) urls.set(path, await save(decode(path)))
    updateMarkdownFields(item, (markdown) =>
      markdown.replace(picturePlaceholder, (_, alt: string, path: string) =>
        urls.get(path) ? `![${alt}](${urls.get(path)})` : '',
      ),
    )
  }
}
