import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, resolve } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { languages } from '#lib/language'
import { catalogFileOf, compileCatalog } from '#lib/translation/catalogs'
import { messageKeyOf } from '#lib/translation/t'
import { warningLineOf } from '#tests/commands/testing/tally'
import { countTranslations } from '#tests/commands/testing/translations'
import { gapsOf } from '#tests/support/translation/gaps'

const entry = (english: string, translation = '') => `msgid "${english}"\nmsgstr "${translation}"\n\n`
const header = 'msgid ""\nmsgstr "Language: de\\n"\n\n'
const texts = ['Tea', 'Cups', 'Naps']
const keys = new Set(texts.map((text) => messageKeyOf(text)))

const [tea, cups, naps] = [entry('Tea', 'Tee'), entry('Cups', 'Tassen'), entry('Naps', 'Nickerchen')]
const complete = header + tea + cups + naps
const obsolete = '#~ msgid "Cake"\n#~ msgstr "Kuchen"\n'
const withGaps = `${header}${tea}${entry('Cups')}#, fuzzy\n${naps}${obsolete}`

it('finds missing, fuzzy and obsolete entries, none of which the site uses', () => {
  expect(gapsOf(withGaps, keys)).toEqual({ missing: ['Cups'], fuzzy: ['Naps'], obsolete: ['Cake'] })
  expect(Object.keys(compileCatalog(withGaps, 'de-DE').all)).not.toContain(messageKeyOf('Naps'))
})

it('only counts them in check and npm test, also for a pull request', () => {
  const { warning = '', failed } = countTranslations([withGaps, withGaps].map((po) => gapsOf(po, keys)))

  expect(failed).toBe(0)
  expect(warningLineOf(warning, {})).toMatch(/^Warning: .*2 missing, 2 fuzzy and 2 obsolete/)
  expect(warningLineOf(warning, { GITHUB_ACTIONS: 'true' })).toBe(`::warning::${warning}`)
  expect(countTranslations([gapsOf(complete, keys)])).toEqual({ passed: 1, failed: 0, skipped: 0 })
})

/** Runs `npm run translations -- --check` where only the German catalog may have gaps. */
function check(german: string) {
  const clone = mkdtempSync(join(tmpdir(), 'quorum-catalogs-'))
  onTestFinished(() => rmSync(clone, { recursive: true }))
  const folder = join(clone, 'lib/translation/catalogs')
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(clone, 'lib/texts.ts'), `export const all = () => [${texts.map((text) => `t('${text}')`)}]`)
  for (const { catalog } of Object.values(languages))
    writeFileSync(join(folder, basename(catalogFileOf(catalog))), catalog === 'de' ? german : complete)

  const { status, stdout } = spawnSync(process.execPath, [resolve('tests/commands/translations.ts'), '--check'], {
    cwd: clone,
    encoding: 'utf8',
  })
  expect(readFileSync(join(folder, 'de.po'), 'utf8')).toBe(german)
  return { status, stdout }
}

it.each([
  ['missing', header + tea + entry('Cups') + naps, 'Cups'],
  ['not yet extracted', header + tea + naps, 'Cups'],
  ['fuzzy', `${header}${tea}${cups}#, fuzzy\n${naps}`, 'Naps'],
  ['obsolete', complete + obsolete, 'Cake'],
])('fails --check for a %s entry, and names it', (_kind, po, english) => {
  expect(check(po)).toEqual({ status: 1, stdout: expect.stringContaining(`    ${english}\n`) })
})

it('passes --check for complete catalogs', () => {
  expect(check(complete)).toEqual({ status: 0, stdout: expect.stringContaining('de.po: complete') })
})
