import { execFile } from 'node:child_process'
import { copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { request as programs } from '@playwright/test'
import { expect, onTestFinished, test } from 'vitest'
import { toExcel } from '#lib/excel'
import { paths } from '#lib/paths'
import { copyFiles, shellEnv } from '#tests/bench/clone'
import { commandLineOfSite, environmentOfSite } from '#tests/own-sites/support/command-line'
import { linkPackages } from '#tests/own-sites/support/running-clone'
import { awaitConfirmLink, awaitSeatMail } from '#tests/support/browser/guest'
import { commitAll, type InstalledSite, installSite, pack } from '#tests/support/sites/installed'
import { isDrawnBySharp } from '#tests/support/sites/is-drawn-by-sharp'
import { monthlyMeeting } from '#tests/support/sites/site'

/** Requests a seat, confirms it with the emailed link, and receives the invitation. */
async function rsvp({ url }: InstalledSite): Promise<void> {
  const guest = await programs.newContext({ baseURL: url })
  const { slug } = await monthlyMeeting(guest)
  const email = 'ana@example.org'
  expect((await guest.post(paths.api.rsvps(slug), { data: { name: 'Ana', email } })).status()).toBe(202)
  const link = await awaitConfirmLink(guest, email)
  const token = new URL(link).pathname.split('/').at(-1) ?? ''
  const confirmed = await guest.post(paths.api.rsvp(token), { data: { action: 'confirm', name: 'Ana' } })
  expect(confirmed.status()).toBe(200)
  expect((await awaitSeatMail(guest, email)).attachments).toHaveLength(1)
  await guest.dispose()
}

async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'quorum-packed-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  return folder
}

test('a packed site installs into an empty folder, takes an RSVP and imports a workbook', async () => {
  const clone = await copyFiles()
  onTestFinished(() => rm(clone, { recursive: true }))
  linkPackages(clone)
  const { tarball } = await pack(clone, await temporaryFolder())
  // An npm on Node 18 leaves out sharp's binary, as this option does.
  const site = await installSite(tarball, '--omit=optional')
  onTestFinished(() => site.remove())
  expect(await (await fetch(`${site.url}/api/health`)).json()).toMatchObject({ problems: [] })
  await rsvp(site)
  expect(commandLineOfSite(site)).toContain('--max-semi-space-size=16')
  expect(environmentOfSite(site)).toContain('MALLOC_ARENA_MAX=2')
  await writeFile(join(site.folder, 'people.xlsx'), await toExcel([{ Email: 'new@example.org' }], ['Email'], 'People'))
  const command = ['--no', 'quorum', 'import', 'people.xlsx', '--agreed', '--source', 'Our form', '--json']
  const { stdout } = await promisify(execFile)('npx', command, { cwd: site.folder, env: shellEnv() })
  expect(JSON.parse(stdout)).toMatchObject({ found: { people: 1 }, counts: { new: 1 } })
  // npm deletes the package when it installs another version. The running site keeps serving pages that no one opened yet.
  await rm(join(site.folder, 'node_modules', 'quorum'), { recursive: true })
  const help = [paths.help('board'), paths.help('decisions'), paths.helpPicture('phone.png')]
  for (const path of [paths.resources(), paths.about(), paths.picture(), '/favicon.ico', ...help])
    expect((await fetch(site.url + path)).status, path).toBe(200)
  // If Next doesn't find sharp, it silently takes a renderer that blocks the server.
  expect(isDrawnBySharp(Buffer.from(await (await fetch(site.url + paths.picture())).arrayBuffer()))).toBe(true)
})

// npm clones the repository, installs its dependencies and runs its scripts. Ours are a gigabyte, so this repository has none,
// and its bootstrap only notes with a file that it was called to write the package.
test('npm writes the package once when it packs a git URL', async () => {
  const folder = await temporaryFolder()
  const {
    devDependencies: _,
    optionalDependencies: __,
    overrides: ___,
    ...manifest
  } = JSON.parse(await readFile('package.json', 'utf8'))
  await mkdir(join(folder, 'lib', 'cli'), { recursive: true })
  await writeFile(join(folder, 'package.json'), JSON.stringify(manifest))
  await copyFile('lib/cli/bootstrap-pack.mjs', join(folder, 'lib/cli/bootstrap-pack.mjs'))
  await writeFile(
    join(folder, 'lib/cli/bootstrap.mjs'),
    `import { mkdirSync, writeFileSync } from 'node:fs'
     mkdirSync('.next/package', { recursive: true })
     writeFileSync('.next/package/' + process.argv[2] + process.pid, '')`,
  )
  const { files } = await pack(await commitAll(folder), await temporaryFolder())
  expect(files).toEqual([expect.stringMatching(/^\.next\/package\/pack\d+$/), 'package.json'])
})
