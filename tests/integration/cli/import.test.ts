import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { db } from '#lib/db/client'
import { anEvent, rsvpsOf } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { commandEnv } from './command-env.ts'

function run(content: string, args: string[], env = {}, name = 'people.csv') {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-import-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, name), content)
  const { status, stdout } = spawnSync(process.execPath, ['lib/cli/import.ts', name, '--json', ...args], {
    encoding: 'utf8',
    env: { ...commandEnv, INIT_CWD: folder, QUORUM_DATA: folder, ...env },
  })
  return { status, files: readdirSync(folder), ...JSON.parse(stdout) }
}

const list = 'Name,Email\nAna,ana@example.org\nAna,ANA@example.org\nBo,'

it('reads a file without a site', () => {
  expect(run(list, ['--dry-run'])).toEqual({
    status: 0,
    files: ['people.csv'],
    found: { people: 1, events: 0, notes: 0, resources: 0, entries: 0, topics: 0 },
    problems: [{ file: 'people.csv', line: 4, message: 'The email address is missing.' }],
  })
})

it.each([
  ['no email addresses', 'Name\nAna', ['--dry-run']],
  ['Add --agreed', list, []],
])('refuses in JSON too: %s', (message, content, args) => {
  expect(run(content, args, { DATABASE_URL: databaseUrl })).toMatchObject({
    status: 1,
    problems: [{ line: null, message: expect.stringContaining(message) }],
  })
})

it('imports the guests of an event', async () => {
  const event = await anEvent()
  const args = ['--agreed', '--source', 'Our form', '--event', event.slug]
  expect(run(list, args, { DATABASE_URL: databaseUrl })).toMatchObject({ status: 0, counts: { new: 1 } })
  expect(await rsvpsOf(event)).toMatchObject([{ status: 'going', importedFrom: 'Our form' }])
})

it('refuses a list with other columns until --means answers, and names the flags', async () => {
  const table =
    'Email,Id,Newsletter,City\nana@example.org,1,a=b: c,Bonn\nbo@example.org,2,No,Köln\ncy@example.org,3,,Ulm'
  const runWith = (...args: string[]) =>
    run(table, ['--agreed', '--source', 'Our form', ...args], { DATABASE_URL: databaseUrl })
  const flags = /column 3 \(“Newsletter”\).*--means 3:No=MEANING.*--means 2,4=yes/

  expect(runWith('--dry-run', '--columns', 'name=0')).toMatchObject({
    status: 0,
    undecided: 3,
    problems: [{ message: expect.stringMatching(flags) }],
  })
  expect(runWith()).toMatchObject({ status: 1, problems: [{ message: expect.stringMatching(flags) }] })
  expect(await db().subscription.count()).toBe(0)

  const answers = ['--columns', 'name=0', '--means', '2,4=yes', '--means', '3:a=b: c=yes', '--means', '3=no']
  expect(runWith(...answers)).toMatchObject({ status: 0, undecided: 0, problems: [], counts: { new: 1, excluded: 2 } })
  expect(runWith('--means', 'gone')).toMatchObject({
    status: 1,
    problems: [{ message: expect.stringContaining('COLUMN:VALUE') }],
  })
})

it('imports only those whom --include names from a text with other words', () => {
  const text = 'ana@example.org\nbo@example.org\ncy@example.org no more emails please'
  const runWith = (...args: string[]) =>
    run(text, ['--agreed', '--source', 'Our form', ...args], { DATABASE_URL: databaseUrl }, 'people.txt')

  expect(runWith()).toMatchObject({ status: 1, problems: [{ message: expect.stringMatching(/line 3 .*--include/) }] })
  expect(runWith('--include', 'ana@example.org,bo@example.org')).toMatchObject({ counts: { new: 2, excluded: 1 } })
})

it('names the flag that answers a question, and imports with it', async () => {
  const runWith = (...args: string[]) =>
    run('Coffee 02-03-2024\n\nWe met.', args, { DATABASE_URL: databaseUrl }, 'notes.md')
  const asked = { message: expect.stringContaining('--dates day-first') }
  expect(runWith('--dry-run')).toMatchObject({ status: 0, found: { notes: 1 }, problems: [{ ...asked, line: 1 }, {}] })
  expect(runWith()).toMatchObject({ status: 1, problems: [asked] })
  expect(runWith('--dates', 'day-first', '--draft')).toMatchObject({ status: 0, counts: { new: 1 } })
  expect(await db().event.findMany()).toMatchObject([{ date: '2024-03-02', status: 'draft' }])
})

it('names the flag for a file’s other day, until a day is chosen', () => {
  const text = '---\ntitle: Tea meetup\ndate: 2021-02-17\neventDate: 2021-03-08\n---\nWe met.'
  const runWith = (...args: string[]) => run(text, ['--dry-run', '--mode', 'online', ...args], {}, "Bo's tea.md")
  const flag = String.raw`--from 'Bo'\''s tea.md=day:field:date'`

  expect(runWith().problems).toMatchObject([
    {
      message: `This file names more than one day. We took 2021-03-08 (field:eventdate). For 2021-02-17, add ${flag}.`,
    },
  ])
  expect(runWith('--from', "Bo's tea.md=day:field:date")).toMatchObject({
    disagreements: [{ source: 'field:date' }],
    problems: [{ message: expect.stringContaining('left out the field “eventDate”') }],
  })
})

it('refuses a damaged file with its line', () => {
  expect(run('[\n{"url": "https://example.org"}\n{', ['--dry-run'], {}, 'links.json')).toMatchObject({
    status: 1,
    problems: [{ file: 'links.json', line: 3, message: expect.stringContaining('isn’t valid JSON') }],
  })
})
