import { describe, expect, it } from 'vitest'
import { planCheck } from '#tests/commands/testing/check-plan'

const sourcesOf = (files: Record<string, string>) => Object.entries(files).map(([path, text]) => ({ path, text }))
const test = 'tests/unit/a.test.ts'

const library = {
  'lib/rules.ts': '',
  'lib/view.ts': "import { rule } from './rules.ts'",
  'lib/cli/run.mjs': "import { step } from './steps.mjs'",
  'lib/catalogs.ts': "readFileSync(join('lib/catalogs', name))",
  'vitest.config.ts': "globalSetup: ['lib/view.ts']",
  'lib/words.ts': "type Picture = 'app' | 'banner'\ntext.split('.')",
  'tests/support/sources.ts': "globSync('lib/**')",
}

const runs = (text: string, changed: string) =>
  planCheck([changed], sourcesOf({ ...library, [test]: text })).unitFiles.includes(test)

describe('a unit file', () => {
  it.each([
    ['has changed itself', '', test],
    ['imports the change', "import { rule } from '#lib/rules'", 'lib/rules.ts'],
    ['imports it through another file', "import {\n  view,\n} from '#lib/view'", 'lib/rules.ts'],
    ['imports it later', "await import('#lib/view')", 'lib/rules.ts'],
    ['imports a component', "import { A } from '#components/ui/a.tsx'", 'components/ui/a.tsx'],
    ['imports a file that is gone', "import { gone } from '#lib/gone'", 'lib/gone.ts'],
    ['reads it', "readFileSync('docs/api.md')", 'docs/api.md'],
    ['reads a hidden file', "readFileSync('.nvmrc')", '.nvmrc'],
    ['reads it by a relative path', "new URL('../../components/a.css', import.meta.url)", 'components/a.css'],
    ['reads its folder', "readdirSync('.github/workflows')", '.github/workflows/new.yml'],
    ['reads it by a template', `readFileSync(\`docs/$\{name}\`)`, 'docs/decisions/a.md'],
    ['imports code that reads it', "import { load } from '#lib/catalogs'", 'lib/catalogs/de.po'],
    ['starts a program that imports it', "spawn('node', ['lib/cli/run.mjs'])", 'lib/cli/steps.mjs'],
    ['imports it in another process', "const script = `import { a } from './lib/view.ts'`", 'lib/rules.ts'],
    ['searches the source', "globSync('app/**')", 'app/new/page.tsx'],
    ['has a helper that searches the source', "import { all } from '#tests/support/sources'", 'lib/rules.ts'],
  ])('runs if it %s', (_, text, changed) => expect(runs(text, changed)).toBe(true))

  it.each([
    ['imports other files', "import { rule } from '#lib/rules'", 'lib/view.ts'],
    ['imports only types, which tsc checks', "import type { Rule } from '../../lib/rules.ts'", 'lib/rules.ts'],
    ['imports code with a word that is also a folder', "import { word } from '#lib/words'", 'app/page.tsx'],
    ['imports code with a dot in a string', "import { word } from '#lib/words'", 'lib/rules.ts'],
    ['loads the configuration, which names a setup', "import ours from '../../vitest.config.ts'", 'lib/rules.ts'],
    ['reads other files', "readFileSync('docs/api.md')", 'docs/board.md'],
  ])('is left out if it %s', (_, text, changed) => expect(runs(text, changed)).toBe(false))
})

describe('the plan', () => {
  const importing = "import { rule } from '#lib/rules'"
  const sources = sourcesOf({
    [test]: importing,
    'tests/unit/b.slow.test.tsx': importing,
    'tests/unit/c.slow.test.ts': `${importing}\n\n// @not-in-check because it is long.`,
    'tests/unit/d.test.ts': '',
    'tests/unit/helper.ts': importing,
    'tests/architecture.test.ts': "globSync('**')",
    'tests/integration/e.test.ts': importing,
  })
  const all = [test, 'tests/unit/b.slow.test.tsx', 'tests/unit/d.test.ts', 'tests/architecture.test.ts']

  it('has the affected unit files of both tiers, and says what it left out', () => {
    const changed = ['lib/rules.ts', 'tests/integration/e.test.ts']

    expect(planCheck(changed, sources)).toEqual({
      changed,
      unitFiles: [test, 'tests/unit/b.slow.test.tsx', 'tests/architecture.test.ts'],
      intro: 'checking 2 changed files, with 3 unit files',
      leftOut: [
        '1 unaffected unit file, and the lint of unchanged files: npm run check -- --all',
        'integration and browser tests: npm test, npm run test:slow',
        'affected, but too long for check: npm run check -- tests/unit/c.slow.test.ts',
        'changed, but no unit file: npm run check -- tests/integration/e.test.ts',
      ],
    })
  })

  it('has a file with the mark not-in-check if that has changed itself', () => {
    expect(planCheck(['tests/unit/c.slow.test.ts'], sources).unitFiles).toContain('tests/unit/c.slow.test.ts')
  })

  it('checks all but the longest files if nothing has changed, and says so', () => {
    expect(planCheck([], sources)).toEqual({
      changed: null,
      unitFiles: all,
      intro: 'checking the whole project',
      leftOut: ['1 long unit file, and integration and browser tests: npm test, npm run test:slow'],
    })
  })

  it.each(['package-lock.json', 'biome.json', 'vitest.config.ts', 'prisma/schema/events.prisma'])(
    'checks all if %s has changed, and says why',
    (path) => {
      const intro = `checking the whole project, because ${path} has changed`

      expect(planCheck(['lib/rules.ts', path], sources)).toMatchObject({ changed: null, unitFiles: all, intro })
    },
  )
})
