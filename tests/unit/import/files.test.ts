import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { strToU8, type Zippable, zipSync } from 'fflate'
import { expect, it, onTestFinished } from 'vitest'
import { openPath } from '#domains/import/files/open-upload-or-path'
import { readFiles, readSource } from '#tests/support/text/imports'

const note = strToU8('We talked about tea.')
const zipOf = (files: Zippable) => Buffer.from(zipSync({ '2024-03-02.md': note, ...files }, { level: 0 }))
const read = (archive: Buffer) => readFiles({ 'a.zip': archive }, { mode: 'online' })

/** An archive whose first file claims another size. */
function claiming(size: number): Buffer {
  const archive = Buffer.from(zipSync({ '2024-03-02.md': new Uint8Array(100_000) }))
  archive.writeUInt32LE(size, archive.indexOf('PK\x01\x02') + 24)
  return archive
}

it.each([
  ['is cut off', zipOf({}).subarray(0, 60), 'a.zip: This archive is damaged'],
  [
    'has a changed byte',
    Buffer.from(zipOf({}).toString('latin1').replace('tea', 'sea'), 'latin1'),
    '2024-03-02.md: This archive is damaged',
  ],
  ['unpacks to gigabytes', claiming(4_000_000_000), 'more than 500 MB'],
  ['unpacks to more than it claims', claiming(10), 'damaged'],
  ['has ..', zipOf({ '../a.md': note }), 'leads out of this archive'],
  ['has an absolute path', zipOf({ '/a.md': note }), 'leads out of this archive'],
  ['is empty', Buffer.from(zipSync({})), 'nothing to import'],
])('refuses an archive that %s', async (_name, archive, message) => {
  await expect(read(archive)).rejects.toThrow(message)
})

it('leaves out a symbolic link in an archive', async () => {
  const { found, said } = await read(
    zipOf({ '2024-04-06.md': [strToU8('2024-03-02.md'), { os: 3, attrs: 0o120777 << 16 }] }),
  )
  expect([found.notes, said]).toEqual([1, [expect.stringMatching(/^2024-04-06.md:null This is a symbolic link/)]])
})

it('reads a folder, but not its links, its litter or its huge files', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-import-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, '.git'))
  for (const name of ['2024-03-02.md', '.git/2024-05-04.md', 'huge.md', 'people.csv'])
    writeFileSync(join(folder, name), note)
  truncateSync(join(folder, 'huge.md'), 100_000_000)
  symlinkSync(folder, join(folder, 'loop'), 'junction')
  const { found, problems } = await readSource(await openPath(folder), { mode: 'online' })
  expect([found.notes, problems.map(({ file }) => file)]).toEqual([1, ['loop', 'huge.md', 'people.csv']])
  await expect(readSource(await openPath(join(folder, 'huge.md')))).rejects.toThrow('over 20 MB')
})

it('refuses a file with more than 50,000 resources', async () => {
  const links = Array.from({ length: 50_001 }, (_, at) => `https://example.org/${at}`)
  await expect(readFiles({ 'a.json': JSON.stringify(links) })).rejects.toThrow('more than 50,000 resources')
})

it('does not parse text that would take too long', async () => {
  const { counts, said } = await readFiles({ 'a.md': `# A\n\n${'['.repeat(30_000)}` })
  expect([counts.unusable, said[0]]).toEqual([1, expect.stringContaining('too nested')])
})

it.each(['[\n{"url": "https://example.org"},\n]', '[\n{"url": "https://example.org"},\n{"a" 1}\n]', '[\n{"a": 1},\n'])(
  'names the line at which %j stops being JSON',
  async (text) => {
    await expect(readFiles({ 'a.json': text })).rejects.toThrow('a.json, line 3: This isn’t valid JSON')
  },
)
