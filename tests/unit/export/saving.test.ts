import { randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ReadableStream } from 'node:stream/web'
import { unzipSync } from 'fflate'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { saveFilesToFolder } from '#domains/export/community/save-to-folder'
import { streamZip } from '#domains/export/community/stream-zip'
import type { SaveFile } from '#domains/export/community/view-export-files'
import { allowLog } from '#tests/support/runner/strict-log'

function aFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-export-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

async function* pieces(failure?: Error) {
  yield 'Caf'
  if (failure) throw failure
  yield 'é'
}

const threeFiles = (failure?: Error) => async (save: SaveFile) => {
  await save({ path: 'public/events/tea.html', content: 'Tea ☕' })
  await save({ path: 'public/cup.webp', content: Uint8Array.of(1, 2) })
  await save({ path: 'private/people.csv', content: pieces(failure) })
}

const refusal = (words: string) => ({ ok: false, failure: { message: expect.stringContaining(words) } })

describe('a folder', () => {
  it('is created, with a private part that other accounts cannot read', async () => {
    const folder = join(aFolder(), 'new', 'export')
    expect(await saveFilesToFolder(folder, threeFiles())).toEqual({ ok: true, value: 3 })
    expect(readdirSync(folder)).toEqual(['private', 'public'])
    expect(readFileSync(join(folder, 'private/people.csv'), 'utf8')).toBe('Café')
    expect(statSync(join(folder, 'private')).mode & 0o777).toBe(0o700)
  })

  it('is refused if it has files, or is one', async () => {
    const folder = aFolder()
    writeFileSync(join(folder, 'mine.txt'), 'Keep me')
    expect(await saveFilesToFolder(folder, threeFiles())).toMatchObject(refusal('is not empty'))
    expect(await saveFilesToFolder(join(folder, 'mine.txt'), threeFiles())).toMatchObject(refusal('is not a folder'))
    expect(readdirSync(folder)).toEqual(['mine.txt'])
  })

  it('stays empty if the disk gets full', async () => {
    const folder = aFolder()
    const full = Object.assign(new Error('no space left on device'), { code: 'ENOSPC' })
    expect(await saveFilesToFolder(folder, threeFiles(full))).toMatchObject(refusal('no room left'))
    expect(readdirSync(folder)).toEqual([])
  })

  it('stays empty if the export is stopped', async () => {
    const [folder, stopped] = [aFolder(), new AbortController()]
    const halfway = (save: SaveFile) => threeFiles()((file) => save(file).then(() => stopped.abort()))
    await expect(saveFilesToFolder(folder, halfway, stopped.signal)).rejects.toThrow(/aborted/)
    expect(readdirSync(folder)).toEqual([])
  })

  it('loses what a killed export left, but not what a running one writes', async () => {
    const folder = aFolder()
    mkdirSync(join(folder, '.unfinished-export/public'), { recursive: true })
    writeFileSync(join(folder, '.unfinished-export/public/old.html'), '')
    const saved = await saveFilesToFolder(folder, async (save) => {
      await threeFiles()(save)
      expect(await saveFilesToFolder(folder, threeFiles())).toMatchObject(refusal('Another export'))
    })
    expect(saved).toEqual({ ok: true, value: 3 })
    expect(readdirSync(join(folder, 'public'))).toEqual(['cup.webp', 'events'])
  })
})

describe('a ZIP file', () => {
  it('has the files', async () => {
    const files = unzipSync(Buffer.concat(await Array.fromAsync(streamZip(threeFiles()))))
    expect(Object.entries(files).map(([path, bytes]) => [path, Buffer.from(bytes).toString()])).toEqual([
      ['public/events/tea.html', 'Tea ☕'],
      ['public/cup.webp', '\x01\x02'],
      ['private/people.csv', 'Café'],
    ])
  })

  it('is made only as far as it is read', async () => {
    let made = 0
    const endless = vi.fn(async (save: SaveFile) => {
      for (;;) await save({ path: `${made++}.webp`, content: randomBytes(500_000) })
    })
    const reader = ReadableStream.from(streamZip(endless)).getReader()
    expect(endless).not.toHaveBeenCalled()
    await reader.read()
    await reader.cancel()
    await expect(endless.mock.results[0]?.value).rejects.toThrow(/aborted/)
    expect(made).toBeLessThan(10)
  })

  it('fails if a file does', async () => {
    allowLog('an export failed')
    await expect(Array.fromAsync(streamZip(threeFiles(new Error('The database is gone'))))).rejects.toThrow(
      'database is gone',
    )
  })
})
