import { spawnSync } from 'node:child_process'
import { existsSync, globSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { deadLinks, deadPathsInComments } from '#tests/architecture/docs'
import { ownEventFilters } from '#tests/architecture/event-status'
import { importsOf, readSources, readTopLevel, type Source } from '#tests/architecture/files'
import { checkImport, folderCycles, importCycles, misplacedFileProblem } from '#tests/architecture/imports'
import { maxLooseFiles, topLevel } from '#tests/architecture/layout'
import { fetchWrappers, lengthsOfTime, pathPatterns, responsePatches } from '#tests/architecture/owners'
import * as check from '#tests/architecture/text'
import { otherZoneRules, zoneRulesInBrowsers } from '#tests/architecture/time-zones'
import { needs } from '#tests/support/runner/needs'

const sources = readSources()
const read = (path: string) => sources.find((source) => source.path === path)?.text ?? ''
const all = (check: (source: Source) => string[]) => sources.flatMap(check)

describe('the file tree', () => {
  it('has only known files in the root folder', () => {
    expect(readTopLevel().filter((name) => !topLevel.has(name))).toEqual([])
  })

  it('keeps settings and the files of editors out of git', needs('a git clone', existsSync('.git')), () => {
    const local = ['.env', '.env.local', 'quorum.env', 'lib/.DS_Store', '.vscode/settings.json', '.idea/modules.xml']
    const { stdout } = spawnSync('git', ['check-ignore', '--no-index', ...local, '.env.example'], { encoding: 'utf8' })
    expect(stdout.trim().split('\n')).toEqual(local)
  })

  it('has only known kinds of files in lib/', () => {
    expect(sources.flatMap(({ path }) => misplacedFileProblem(path) ?? [])).toEqual([])
  })

  it('has few loose files in lib/', () => {
    const loose = sources.filter(({ path }) => /^lib\/[^/]+$/.test(path))

    expect(loose.map(({ path }) => path)).toContain('lib/language.ts')
    expect(loose.length).toBeLessThanOrEqual(maxLooseFiles)
  })

  it('imports only what the layout allows', () => {
    const breaches = sources.flatMap((source) =>
      importsOf(source).flatMap((one) => checkImport(source, one, read) ?? []),
    )
    expect(breaches).toEqual([])
  })

  it('has no import cycles in the source', () => {
    expect(importCycles(sources.filter(({ path }) => !path.startsWith('tests/')))).toEqual([])
  })

  it('has no folders in lib/ that import each other', () => expect(folderCycles(sources)).toEqual([]))

  it('imports only existing files', () => {
    const ours = sources.flatMap((source) => importsOf(source).map((one) => ({ from: source.path, to: one.target })))
    const code = ours.filter(
      ({ to }) => /^(?:app|components|lib|tests)\/.*\.tsx?$/.test(to) && !to.includes('/generated/'),
    )
    expect(code.filter(({ to }) => read(to) === '')).toEqual([])
    expect(code.length).toBeGreaterThan(500)
  })

  it('wraps every handler under app/api', () => expect(all(check.unwrappedHandlers)).toEqual([]))
  it('keeps clock, random numbers and environment out of pure files', () => expect(all(check.impurities)).toEqual([]))
  it('queries the database only from server files in lib/', () => expect(all(check.strayQueries)).toEqual([]))
  it('has no unused parameter `_actor` in lib/', () => expect(all(check.ignoredActors)).toEqual([]))
  it('never sets raw HTML', () => expect(all(check.dangerousHtml)).toEqual([]))
  it('has no field that cuts pasted text', () => expect(all(check.maxLengthAttributes)).toEqual([]))
  it('has one style of imports', () => expect(all(check.otherImportStyles)).toEqual([]))
  it('has tests that wait for hydration and explain their skips', () =>
    expect(all(check.testsWithoutHelpers)).toEqual([]))
  it('has no mock that depends on the order of files', () => expect(all(check.mocksWithoutReset)).toEqual([]))
  it('decides by `overAt` whether an event is over', () => expect(all(check.comparedEnds)).toEqual([]))
  it('has only the named filters on an event’s status', () => expect(all(ownEventFilters)).toEqual([]))
  it('gets the names of guests from `joinPersonVisibleToViewerSql`', () => expect(all(check.guestNames)).toEqual([]))
  it('changes the response’s methods in one module', () => expect(all(responsePatches)).toEqual([]))
  it('names the classes of addresses in one module', () => expect(all(pathPatterns)).toEqual([]))
  it('wraps `fetch` in one module', () => expect(all(fetchWrappers)).toEqual([]))
  it('has the lengths of a minute, an hour and a day in one module', () => expect(all(lengthsOfTime)).toEqual([]))
  it('has the rules of time zones in one module', () => expect(all(otherZoneRules)).toEqual([]))
  it('sends browsers no rules of time zones', () => expect(zoneRulesInBrowsers(sources)).toEqual([]))
  it('has no barrel files', () => expect(all(check.barrels)).toEqual([]))
})

describe('the documentation', () => {
  const pages = sources.filter(({ path }) => path.endsWith('.md'))

  it('refers only to existing files', () => {
    const named = pages.flatMap(({ path, text }) =>
      [...text.matchAll(/`((?:app|components|lib|prisma|tests|docs)\/[^`\s*<]+)`/g)].map((match) => ({
        path,
        file: match[1] ?? '',
      })),
    )
    expect(named.length).toBeGreaterThan(30)
    expect(named.filter(({ file }) => !existsSync(file))).toEqual([])
  })

  it('names only existing files in comments', () => {
    const others = globSync('{app,components,lib,prisma}/**/*.{css,prisma,sh}').map((path) => ({
      path,
      text: readFileSync(path, 'utf8'),
    }))
    const example = { path: 'lib/a.ts', text: '/** See lib/gone.ts and lib/paths.ts. */' }

    expect([...sources, ...others, example].flatMap(deadPathsInComments)).toEqual(['lib/a.ts: lib/gone.ts'])
  })

  it('links only to existing files and headings', () => {
    const example = { path: 'docs/a.md', text: '# It’s `here`\n\n[a](#its-here) [b](board.md#gone) ![c](gone.png)' }

    expect(deadLinks([...pages, example])).toEqual(['docs/a.md: board.md#gone', 'docs/a.md: gone.png'])
  })

  it('lists the steps of a request as its handler does', () => {
    const inCode = read('lib/http/server/request-handler.ts').match(/(?<=\/\/ )\d+\. [^.]+/g)
    const inDocs = read('docs/architecture.md').match(/(?<=^\| )\d+\. [^|]+/gm)

    expect(inCode).toContain('7. Pass the gate')
    expect(inDocs?.map((step) => step.trim())).toEqual(inCode)
  })

  it('names a test for each internal of a package, and runs exactly those after a security release', () => {
    const page = read('docs/dependencies.md')
    const rows = page.match(/^\| `.*/gm) ?? []
    const testsOf = (row: string) => row.split('|')[3]?.match(/(?<=`)tests\/\S+\.(?:test|spec)\.ts(?=`)/g) ?? []
    const inCommand = /^ *npm run check -- (.+)/m.exec(page)?.[1]?.split(' ')

    expect(rows.filter((row) => testsOf(row).length === 0)).toEqual([])
    expect(inCommand?.toSorted()).toEqual([...new Set(rows.flatMap(testsOf))].toSorted())
  })

  it('explains every rule that the code cites by number', () => {
    const rules = new Set([...read('docs/architecture.md').matchAll(/^(\d+)\. \*\*/gm)].map((match) => match[1]))
    const cited = sources.flatMap(({ text }) =>
      [...text.matchAll(/\(rules? (\d+)(?: and (\d+))?/g)].flatMap((match) => match.slice(1)),
    )
    const numbers = cited.filter((number) => number !== undefined)
    expect(numbers.length).toBeGreaterThan(0)
    expect(numbers.filter((number) => !rules.has(number))).toEqual([])
  })
})

describe('the checks', () => {
  const source = (path: string, text = ''): Source => ({ path, text })
  const importing = (path: string, line: string, imported = '') =>
    importsOf(source(path, line)).flatMap((one) => checkImport(source(path, line), one, () => imported) ?? [])

  it.each([
    ['app/x/page.tsx', "import { a } from '#domains/events/store'"],
    ['app/x/page.tsx', "import { db } from '#lib/db/client'"],
    ['app/x/page.tsx', "import { a } from '#domains/board/write/run-batch'"],
    ['app/x/page.tsx', "import { a } from '../y/actions'"],
    ['app/x/error.tsx', "'use client'\nimport { a } from '#domains/events/queries'"],
    ['app/x/error.tsx', "'use client'\nimport { a } from 'node:fs'"],
    ['components/ui/a.tsx', "import { a } from '#components/events/seat-availability.tsx'"],
    ['components/ui/a.tsx', "import { a } from '#domains/events/view'"],
    ['components/events/a.tsx', "import { a } from '#components/notes/notes-list.tsx'"],
    ['components/events/a.tsx', "import { getEvent } from '#domains/events/queries'"],
    ['components/events/a.tsx', "import { headers } from 'next/headers'"],
    ['components/events/a.tsx', "import type { Row } from '#domains/events/store'"],
    ['lib/domains/events/rules.ts', "import { newId } from '../../db/client.ts'"],
    ['lib/domains/events/rules.ts', "import { createHash } from 'node:crypto'"],
    ['lib/domains/events/commands.ts', "import { proposeForMember } from '../board/commands.ts'"],
    ['lib/domains/events/commands.ts', "import type { BoardView } from '../board/view.ts'"],
    ['lib/domains/events/commands.ts', "import * as people from '../people/store.ts'"],
    ['lib/domains/events/store.ts', "import { lockPerson } from '../people/store.ts'"],
    ['lib/domains/events/store.ts', "import { createEvent } from './commands.ts'"],
    ['lib/domains/board/rules/votes.ts', "import { decide } from '../decide/decide.ts'"],
    ['lib/domains/board/store/read.ts', "import { runOrder } from '../commands.ts'"],
    ['lib/domains/events/rules.ts', "import type { EventPatch } from '#domains/events/edit/schema'"],
    ['lib/domains/events/venue/venue.ts', "import type { Guest } from '#domains/events/rsvp/commands'"],
    ['lib/domains/notes/text/rules.ts', "import { getNotes } from '#domains/notes/queries'"],
    ['lib/auth/session.ts', "import { currentContext } from '#lib/http/request-context'"],
    ['lib/domains/people/commands.ts', "import { sendQueuedMail } from '../mail/send.ts'"],
    ['lib/domains/events/commands.ts', "import { site } from '#prisma/seed/site'"],
    ['lib/http/handler/handle-json-route.ts', "import { getSite } from '#domains/site/queries'"],
    ['lib/http/handler/handle-json-route.ts', "import { Button } from '#components/ui/button.tsx'"],
    ['lib/db/client.ts', "import { currentContext } from '../http/request-context.ts'"],
    ['lib/jobs/worker.ts', "import { workers } from '#domains/wire'"],
    ['lib/jobs/worker.ts', "import { anEvent } from '#tests/support/community/factories'"],
    ['lib/cli/seed.ts', "import { anEvent } from '#tests/support/community/factories'"],
  ])('refuse an import in %s: %s', (path, line) => expect(importing(path, line)).toHaveLength(1))

  it('allow functions of other domains only if they take tx', () => {
    const line = "import { lockPerson } from '../people/store.ts'"
    expect(
      importing('lib/domains/events/commands.ts', line, 'export async function lockPerson(tx: Tx, id: string)'),
    ).toEqual([])
    expect(importing('lib/domains/events/commands.ts', line, 'export async function lockPerson(\n  tx: Tx,\n')).toEqual(
      [],
    )
    expect(
      importing('lib/domains/events/commands.ts', line, 'export async function lockPerson(id: string)'),
    ).toHaveLength(1)
  })

  it.each([
    ['lib/domains/events/commands.ts', 'reports', 'getReport', 'actor: Actor', 0],
    ['lib/domains/events/commands.ts', 'reports', 'countReaders', '', 0],
    ['lib/domains/events/commands.ts', 'reports', 'answerReport', 'actor: Actor', 1],
    ['lib/domains/events/commands.ts', 'reports', 'getReport', 'id: string', 0],
    ['lib/domains/events/commands.ts', 'reports', 'readReport', 'id: string', 1],
    ['lib/domains/events/commands.ts', 'commands', 'getReport', 'actor: Actor', 1],
    ['app/x/page.tsx', 'reports', 'getReport', 'actor: Actor', 0],
    ['app/x/page.tsx', 'reports', 'lockReport', 'tx: Tx', 1],
  ])('tell the functions of a subject file apart: %s imports from %s %s(%s)', (path, file, name, first, breaches) => {
    const line = `import { ${name} } from '#domains/people/${file}'`
    expect(importing(path, line, `export async function ${name}(${first})`)).toHaveLength(breaches)
  })

  it('recognize multi-line imports and type imports', () => {
    const text =
      "import {\n  a,\n  type B,\n} from './x.ts'\nimport { type C, type D } from './y.ts'\nexport type { E } from './z.ts'\n"
    expect(importsOf(source('lib/domains/site/view.ts', text))).toEqual([
      { target: 'lib/domains/site/x.ts', ours: true, typeOnly: false, names: ['a'] },
      { target: 'lib/domains/site/y.ts', ours: true, typeOnly: true, names: [] },
      { target: 'lib/domains/site/z.ts', ours: true, typeOnly: true, names: [] },
    ])
  })

  it('find an import cycle through a type', () => {
    const files = [
      source('lib/a.ts', "import { b } from './b.ts'"),
      source('lib/b.ts', "import type { A } from './a.ts'"),
    ]
    expect(importCycles(files)).toEqual(['lib/a.ts -> lib/b.ts -> lib/a.ts'])
  })

  it('find an import cycle through import()', () => {
    const files = [
      source('lib/a.ts', "const b = () => import('./b.ts')"),
      source('lib/b.ts', "import { a } from './a.ts'"),
    ]
    expect(importCycles(files)).toEqual(['lib/a.ts -> lib/b.ts -> lib/a.ts'])
  })

  it('find folders that import each other through different files', () => {
    const files = [
      source('lib/a/one.ts', "import { x } from '#lib/b/one'"),
      source('lib/b/two.ts', "import { y } from '#lib/a/two'"),
    ]
    expect(folderCycles(files)).toEqual(['lib/a -> lib/b -> lib/a'])
  })

  it('find a client component that loads the rules of time zones', () => {
    const client = source('components/ui/a.tsx', "'use client'\nimport { formatDay } from '#lib/time/date-format'")

    expect(zoneRulesInBrowsers([client, ...sources])).toEqual([
      'components/ui/a.tsx -> lib/time/date-format.ts -> lib/time/zone-rules.ts -> moment-timezone',
    ])
  })

  it('refuse unknown file names', () => {
    for (const path of [
      'lib/domains/events/helpers.ts',
      'lib/domains/events/series/helpers.ts',
      'lib/domains/events/unlisted/store.ts',
      'lib/utils.ts',
      'lib/domains/venues/store.ts',
      'lib/domains/loose.ts',
      'lib/domains/people/utils.ts',
    ])
      expect(misplacedFileProblem(path), path).not.toBeNull()
    const known = [
      'lib/domains/events/rsvp/approval.ts',
      'lib/domains/events/commands.ts',
      'lib/domains/events/series/store.ts',
      'lib/domains/board/store/read.ts',
    ]
    for (const path of [...known, 'lib/http/anything.ts']) expect(misplacedFileProblem(path), path).toBeNull()
    expect(topLevel.has('src')).toBe(false)
  })

  it.each([
    [check.unwrappedHandlers, 'app/api/x/route.ts', 'export async function GET() {}'],
    [check.unwrappedHandlers, 'app/api/x/route.ts', 'export const POST = withAuth(handle({}, work))'],
    [check.unwrappedHandlers, 'app/api/x/route.ts', "export { GET } from './other'"],
    [check.impurities, 'lib/domains/events/rules.ts', 'const now = Date.now()'],
    [check.impurities, 'lib/domains/board/model/state.ts', 'const now = new Date()'],
    [check.impurities, 'lib/domains/events/view.ts', 'if (process.env.X) Math.random()'],
    [check.strayQueries, 'lib/domains/events/rules.ts', 'await tx.rsvp.findUnique({})'],
    [check.strayQueries, 'app/x/page.tsx', 'await db().$queryRaw`SELECT 1`'],
    [check.ignoredActors, 'lib/domains/site/queries.ts', 'export function getSite(_actor: Actor) {}'],
    [check.dangerousHtml, 'components/ui/a.tsx', '<p dangerouslySetInnerHTML={{ __html: text }} />'],
    [check.otherImportStyles, 'lib/domains/events/store.ts', "import { a } from '../db/client.ts'"],
    [check.otherImportStyles, 'lib/domains/events/store.ts', "import { a } from './rsvp/store.ts'"],
    [check.otherImportStyles, 'lib/domains/events/store.ts', "import { a } from '#domains/events/rules'"],
    [check.otherImportStyles, 'app/x/page.tsx', "import { a } from '#lib/domains/events/rules'"],
    [check.testsWithoutHelpers, 'tests/e2e/a.spec.ts', "import { expect, test } from '@playwright/test'"],
    [check.testsWithoutHelpers, 'tests/unit/a.test.ts', "it.skipIf(!nginx)('proxies', () => {})"],
    [check.mocksWithoutReset, 'tests/unit/a.test.ts', "vi.mock('next/headers')"],
    [check.comparedEnds, 'lib/domains/events/rules.ts', 'if (now >= event.endsAt) return'],
    [check.comparedEnds, 'lib/domains/events/store.ts', 'WHERE e."endsAt" > clock_timestamp()'],
    [check.comparedEnds, 'lib/domains/events/store.ts', 'const where = { endsAt: { gt: now } }'],
    [
      check.guestNames,
      'lib/domains/events/store.ts',
      'SELECT p."name" FROM "Rsvp" r JOIN "Person" p ON p."id" = r."personId"',
    ],
    [check.maxLengthAttributes, 'components/ui/a.tsx', '<input maxLength={60} />'],
    [check.maxLengthAttributes, 'app/x/page.tsx', 'const props = { maxLength: 60 }'],
    [responsePatches, 'lib/http/gate/a.ts', 'answer.writeHead = () => answer'],
    [responsePatches, 'lib/http/cache/a.ts', 'context.response.end = end'],
    [responsePatches, 'lib/http/a.ts', 'response[method] = ignore'],
    [responsePatches, 'lib/http/a.ts', 'Object.assign(response, { write, end })'],
    [responsePatches, 'lib/metrics/a.ts', "Object.defineProperty(res, 'statusCode', {})"],
    [responsePatches, 'lib/http/a.ts', 'ServerResponse.prototype.end.call(answer)'],
    [fetchWrappers, 'components/ui/a.ts', 'window.fetch = wrapped'],
    [fetchWrappers, 'app/a.tsx', 'Object.assign(globalThis, { fetch: wrapped })'],
    [pathPatterns, 'lib/http/a.ts', String.raw`/^\/(?:(?:events|notes)\/[^/]+)$/.test(path)`],
    [pathPatterns, 'lib/http/a.ts', String.raw`/^\/feed\.xml$/.test(path)`],
    [pathPatterns, 'lib/http/a.ts', "new RegExp('^/organize')"],
    [pathPatterns, 'lib/http/a.ts', "path.endsWith('/picture.png')"],
    [pathPatterns, 'components/ui/a.ts', "url.startsWith('/api/boards/')"],
    [lengthsOfTime, 'lib/http/a.ts', 'const dayMs = 86_400_000'],
    [otherZoneRules, 'lib/a.ts', 'new Intl.DateTimeFormat(siteLanguage(), { timeZone }).format(at)'],
    [otherZoneRules, 'lib/a.ts', "new Intl.DateTimeFormat('en', options)"],
    [otherZoneRules, 'app/a.tsx', 'at.toLocaleTimeString()'],
    [otherZoneRules, 'app/a.tsx', "at.toLocaleString('en', { timeZone: event.timeZone })"],
    [otherZoneRules, 'components/ui/a.tsx', 'at.getHours()'],
    [otherZoneRules, 'lib/a.ts', 'Temporal.Now.plainDateISO(zone)'],
    [otherZoneRules, 'lib/a.ts', 'SELECT now() AT TIME ZONE e."timeZone"'],
    [otherZoneRules, 'prisma/sql/a.sql', 'SELECT now() AT TIME ZONE e."timeZone"'],
    [check.barrels, 'lib/domains/events/rules.ts', "export * from './a.ts'"],
  ])('report a violation: %o %s', (check, path, text) => expect(check(source(path, text)).length).toBeGreaterThan(0))

  const inSql = (condition: string) =>
    `db().$queryRaw\`SELECT 1 FROM "Notes" n JOIN "Event" x ON true WHERE ${condition}\``

  it.each([
    ...[
      `x."status" <> 'draft'`,
      `x.status != 'draft'`,
      `x."status"='published'`,
      `x."status"::text = 'published'`,
      `x."status" IN ('published', 'cancelled')`,
      `x."status" not in ('draft')`,
      `x."status" = ANY('{published,cancelled}')`,
      `x."status" IS DISTINCT FROM 'draft'`,
      `x."status" = $\{wanted}`,
      `'draft' <> x."status"`,
      `CASE x."status" WHEN 'draft' THEN false END`,
      `"Event"."status" <> 'draft'`,
    ].map(inSql),
    'Prisma.sql`e."status" <> \'draft\'`',
    'tx.$queryRaw`SELECT 1 FROM "Event" WHERE "id" IN (SELECT "eventId" FROM "Notes") AND status = \'published\'`',
    "tx.event.findMany({ where: { status: 'published' } })",
    "tx.event.findMany({ where: { status: { not: 'draft' } } })",
    "tx.event.count({ where: { status: { in: ['published', 'cancelled'] } } })",
    "tx.event.count({ where: { status: { equals: 'published' } } })",
    "tx.event.count({ where: { OR: [{ id }, { NOT: { status: 'draft' } }] } })",
    'tx.event.count({ where: { status } })',
    "tx.notes.findMany({ where: { status: 'published', event: { status: { notIn: ['draft'] } } } })",
    "tx.series.findMany({ include: { events: { where: { status: 'published' } } } })",
    "const where = { status: 'published' } as const\nreturn tx.event.count({ where })",
    "const event = { status: 'published' } as const\nreturn tx.rsvp.count({ where: { personId, event } })",
    "const shown = { status: 'published' } as const\nreturn tx.event.count({ where: { ...shown, id } })",
    "export const shown: Prisma.EventWhereInput = { status: 'published' }",
    "if (event.status === 'draft' && !isOrganizer(actor)) return null",
    "rows.filter(({ status }) => status !== 'draft')",
    "rows.filter((row) => row.status === 'published')",
    "if (event.status !== 'published' || isOver(event)) return null",
    "type Status = 'draft' | 'published' | 'cancelled'",
    "z.enum(['published', 'cancelled', 'draft'])",
    'function f(event: { status: string }) {}',
    'type Row = { status: string; overAt: Date }',
  ])('refuse a filter on an event’s status: %s', (text) =>
    expect(ownEventFilters(source('lib/domains/events/store.ts', text))).toHaveLength(1),
  )

  it.each([
    `CREATE TRIGGER a AFTER UPDATE ON "Event" FOR EACH ROW WHEN (NEW."status" <> 'draft') EXECUTE FUNCTION f();`,
    `CREATE FUNCTION f(source "Event") RETURNS boolean LANGUAGE sql AS $$ SELECT source."status" <> 'draft' $$;`,
    `CREATE FUNCTION f() RETURNS trigger SET jit = off AS $$ BEGIN IF NEW."status" = 'draft' THEN RETURN NULL; END IF; END $$;
     CREATE TRIGGER a AFTER UPDATE ON "Event" FOR EACH ROW EXECUTE FUNCTION f();`,
  ])('refuse a filter on an event’s status in the database: %s', (text) =>
    expect(ownEventFilters(source('prisma/sql/a.sql', text))).toHaveLength(1),
  )

  it.each([
    inSql(`n."status" = 'published' AND event_is_public(x)`),
    'tx.$queryRaw`SELECT 1 FROM "Event" e WHERE EXISTS (SELECT FROM "Entry" WHERE "status" = \'published\')`',
    'tx.$queryRaw`SELECT 1 FROM "Event" e JOIN "Rsvp" r ON r."status" <> \'cancelled\'`',
    'tx.$executeRaw`UPDATE "Event" SET "status" = \'published\' WHERE "id" = 1`',
    "tx.notes.findMany({ where: { status: 'published', event: publicEvents } })",
    "tx.event.findMany({ where: { notes: { status: 'published' } }, select: { status: true } })",
    "tx.event.count({ where: { rsvps: { some: { status: { not: 'cancelled' } } } } })",
    "const seat = { status: { not: 'cancelled' } }\ntx.event.count({ where: { rsvps: { some: seat } } })",
    "tx.event.update({ where: { id }, data: { status: 'published' } })",
    "if (notes?.status === 'draft' || message.status === 'draft') return null",
    "notes.filter(({ status }) => status === 'published')",
    "if (event.status === 'cancelled') return null",
    "type NotesStatus = 'draft' | 'published'",
    "// event.status !== 'draft'",
  ])('accept the statuses of other things, and changes: %s', (text) =>
    expect(ownEventFilters(source('lib/domains/events/store.ts', text))).toEqual([]),
  )

  it('accept valid code', () => {
    const handlers = 'export const dynamic = 1\nexport const GET = handle({}, work)\nexport const POST = handleForm(\n'
    expect(check.unwrappedHandlers(source('app/api/x/route.ts', handlers))).toEqual([])
    expect(check.impurities(source('lib/domains/events/rules.ts', '// Date.now()\nnew Date(0)'))).toEqual([])
  })
})
