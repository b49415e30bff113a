import { readFileSync } from 'node:fs'
import { parsePo } from 'pofile-ts'
import { describe, expect, it } from 'vitest'
import { languageCodes, languages } from '#lib/language'
import { catalogFileOf } from '#lib/translation/catalogs'
import { pluralFormsOf, translationProblemOf } from '#lib/translation/check-translation'
import { updatedCatalogsOf } from '#tests/support/translation/extract-texts'
import { parseSource, sourcePaths, textProblemsIn } from '#tests/support/translation/source-texts'

const files = sourcePaths().map((path) => parseSource(path))

describe('the source', () => {
  it('has no English outside t', () => expect(files.flatMap(textProblemsIn)).toEqual([]))

  it.each([
    ['const A = () => <p>by me</p>', 'is not translated'],
    ['const A = () => <input aria-label="Name" className="flex grow" />', 'is not translated: Name'],
    ["const a = t('Name')", 'at import'],
    ['const a = () => t(name)', 'its English in the call'],
    ["const a = () => t('Hosted by ') + name", 'part of a sentence'],
    ["const a = () => t('Hosted by {name}', { host })", 'no value for name'],
  ])('may not have %s', (code, problem) => {
    expect(textProblemsIn(parseSource('components/a.tsx', code))).toEqual([expect.stringContaining(problem)])
  })
})

// Editors of PO files wrap lines and order entries in their own ways.
const entriesOf = (po: string) =>
  parsePo(po).items.flatMap(({ msgctxt, msgid, extractedComments, obsolete }) =>
    obsolete ? [] : [msgctxt, msgid, ...extractedComments].filter(Boolean).join(' '),
  )

// Whether they are translated is up to `npm run translations -- --check`, which pull requests needn't pass.
it('has the source’s texts in every catalog: otherwise, run npm run translations', () => {
  for (const [path, updated] of updatedCatalogsOf(files))
    expect(
      [...new Set(entriesOf(readFileSync(path, 'utf8'))).symmetricDifference(new Set(entriesOf(updated)))],
      path,
    ).toEqual([])
})

describe.each(languageCodes.filter((code) => languages[code].catalog))('the catalog of %s', (language) => {
  const path = catalogFileOf(languages[language].catalog)
  const { items, comments } = parsePo(readFileSync(path, 'utf8'))

  it('has no broken entry', () => {
    const forms = pluralFormsOf(language)
    const problems = items.flatMap(({ msgid, msgstr: [text], obsolete }) => {
      const problem = text && !obsolete && translationProblemOf(msgid, text, forms)
      return problem ? `${text}: ${problem}` : []
    })
    expect(problems).toEqual([])
  })

  it('says that it is model-translated for as long as the choice of language does', () => {
    expect(comments.join().includes('Model-translated')).toBe(languages[language].isModelTranslated ?? false)
  })
})
