import { writeFileSync } from 'node:fs'
import { basename } from 'node:path'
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

const check = process.argv.slice(2).some((arg) => arg.startsWith('--check'))

// Also for `--check`, so that it finds texts that no catalog has yet.
const updated = updatedCatalogsOf(sourcePaths().map((source) => parseSource(source)))
if (!check) for (const [path, text] of updated) writeFileSync(path, text)

const catalogs = readGaps((path) => updated.get(path) ?? '')
for (const [path, gaps] of catalogs) {
  console.log(`${basename(path)}: ${countGaps([gaps]) ?? 'complete'}`)
  if (check) printEntries(gaps)
}

if (countGaps([...catalogs.values()])) {
  if (check) process.exitCode = 1
  else console.log('A pull request may leave these. A text without a translation shows in English.')
}

function printEntries(gaps: Gaps): void {
  for (const kind of ['missing', 'fuzzy', 'obsolete'] as const)
    if (gaps[kind].length > 0) console.log([`  ${advice[kind]}:`, ...gaps[kind]].join('\n    '))
}
