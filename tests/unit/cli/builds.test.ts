import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { deleteOldBuilds, markBuildComplete } from '#lib/cli/serve/builds'

it('keeps the build that ran before, whose files open pages still request, not one that never ran', async () => {
  const builds = mkdtempSync(join(tmpdir(), 'quorum-builds-'))
  onTestFinished(() => rmSync(builds, { recursive: true }))
  const make = (name: string, minute: number, ran: boolean) => {
    const folder = join(builds, name)
    mkdirSync(ran ? join(folder, 'quorum-users') : folder, { recursive: true })
    markBuildComplete(folder, name)
    utimesSync(join(folder, 'quorum-stamp'), minute * 60, minute * 60)
    return folder
  }
  make('older', 1, true)
  make('before', 2, true)
  make('crashed', 3, false)
  await deleteOldBuilds(builds, make('current', 4, true))
  expect(readdirSync(builds).toSorted()).toEqual(['before', 'current'])
})
