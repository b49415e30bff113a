import { writeFileSync } from 'node:fs'
import { basename } from 'node:path'
import { parseArgs } from 'node:util'
import { updatedCatalogsOf } from '#tests/support/translation/extract-texts'
import { countGaps, type Gaps, readGaps } from '#tests/support/translation/gaps'
import { parseSource, sourcePaths } from '#tests/support/translation/source-texts'

// npm run translations: brings the catalogs up to date with the texts in the source. With `--check`, it changes nothing, and
// fails unless every catalog is complete. See docs/translating.md.

const advice: Record<keyof Gaps, string> = {
  missing:
    'These texts show in English. Fill in their msgstr. If one was reworded, its old translation is at the end of the file',
  fuzzy: 'These texts show in English. Correct their msgstr, and remove the flag “fuzzy”',
  obsolete:
    'The source no longer has these texts. Adapt each translation for the reworded text, if there is one. Then delete the old entry, whose lines begin with #~',
}

const { check } = parseArgs({ options: { check: { type: 'boolean' } } }).values
if (!check) updateCatalogs()

const catalogs = readGaps()
for (const [path, gaps] of catalogs) {
  console.log(`${basename(path)}: ${countGaps([gaps]) ?? 'complete'}`)
  if (check) printEntries(gaps)
}

if (countGaps([...catalogs.values()])) {
  if (check) process.exitCode = 1
  else console.log('You needn’t translate for a pull request. Until someone does, those texts show in English.')
}

function updateCatalogs(): void {
  for (const [path, text] of updatedCatalogsOf(sourcePaths().map((source) => parseSource(source))))
    writeFileSync(path, text)
}

function printEntries(gaps: Gaps): void {
  for (const kind of ['missing', 'fuzzy', 'obsolete'] as const)
    if (gaps[kind].length > 0) console.log([`  ${advice[kind]}:`, ...gaps[kind]].join('\n    '))
}
