import { writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { parsePo } from 'pofile-ts'
import { isUntranslated, updatedCatalogsOf } from '#tests/support/translation/extract-texts'
import { parseSource, sourcePaths } from '#tests/support/translation/source-texts'

// npm run translations: brings the catalogs up to date with the texts in the source. See docs/translating.md.

for (const [path, text] of updatedCatalogsOf(sourcePaths().map((source) => parseSource(source)))) {
  writeFileSync(path, text)
  const items = parsePo(text).items.filter(({ obsolete }) => !obsolete)
  const open = items.filter(isUntranslated)
  console.log(`${basename(path)}: ${path.endsWith('.pot') ? `${items.length} texts` : `${open.length} to translate`}`)
}
