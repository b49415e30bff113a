import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { hasProgram, needs } from '#tests/support/runner/needs'
import { mayMount, smallDisk, withOwnMounts } from '#tests/unit/cli/own-mounts'

// The image itself is built and run by .github/workflows/container.yml.

const entrypoint = 'lib/cli/container/entrypoint.sh'
const hasTools = hasProgram('flock') && hasProgram('findmnt')
const needsTools = needs('Linux’s flock and findmnt', hasTools)
const envOf = (more: object) => ({ PATH: process.env.PATH, NODE_ENV: 'test' as const, ...more })

function enter(settings: Record<string, string>): [status: number | null, said: string] {
  const { status, stdout, stderr } = spawnSync('sh', [entrypoint, 'echo', 'ran'], { env: envOf(settings) })
  return [status, `${stdout}${stderr}`.trim()]
}

function aVolume(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-volume-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'postgres'))
  return folder
}

it('lets one container at a time use a volume’s database, also after a kill', needsTools, async () => {
  const QUORUM_DATA = aVolume()
  const pidFile = join(QUORUM_DATA, 'postgres', 'postmaster.pid')
  const first = spawn('sh', [entrypoint, 'sh', '-c', 'echo ran; exec cat'], { env: envOf({ QUORUM_DATA }) })
  onTestFinished(() => void first.kill('SIGKILL'))
  await once(first.stdout, 'data')
  writeFileSync(pidFile, '7')
  expect(enter({ QUORUM_DATA })).toEqual([1, expect.stringContaining('Another container uses this volume.')])
  expect(enter({ QUORUM_DATA, DATABASE_URL: 'postgresql://db.example.org/quorum' })).toEqual([0, 'ran'])
  expect(existsSync(pidFile)).toBe(true)
  first.kill('SIGKILL')
  await once(first, 'exit')
  expect(enter({ QUORUM_DATA })).toEqual([0, expect.stringMatching(/^ran\n.* was killed\..*lack of memory/)])
  expect(existsSync(pidFile)).toBe(false)
  expect(enter({ QUORUM_DATA })).toEqual([0, 'ran'])
})

it('refuses a public site whose database would be lost with the container', needsTools, () => {
  const site = { SITE_URL: 'https://meet.example.org', QUORUM_DATA: '/' }
  expect(enter(site)).toEqual([1, expect.stringContaining('Mount a volume')])
  expect(enter({ ...site, DATABASE_URL: 'postgresql://db.example.org/quorum' })).toEqual([0, 'ran'])
})

it(
  'takes a bind mount on the same device for a volume, but not a tmpfs',
  needs('mount namespaces, flock and findmnt', mayMount && hasTools),
  () => {
    const run = `QUORUM_DATA="$FOLDER" sh ${entrypoint} sh -c 'echo "volume: $QUORUM_VOLUME"'`
    const site = { SITE_URL: 'https://meet.example.org' }
    // Through a folder of the clone, because the temporary folder may itself be a tmpfs.
    const onDisk = `FOLDER=$(mktemp -d -p .data); trap 'umount $FOLDER; rm -r $FOLDER' EXIT; mount --bind $FOLDER $FOLDER`
    expect(withOwnMounts(`mkdir -p .data; ${onDisk}; ${run}`, site).stdout).toBe('volume: true\n')
    expect(withOwnMounts(`${smallDisk}; ${run}`, site).stdout).toBe('volume: \n')
  },
)

it.each([
  [16, ''],
  [8, '--max-semi-space-size=8'],
])('gives Node a semi-space of %i MB if the operator adds %j', needsTools, (size, option) => {
  const QUORUM_DATA = aVolume()
  // The image calls it through a link too.
  const link = join(QUORUM_DATA, 'entrypoint')
  symlinkSync(resolve(entrypoint), link)

  const env = envOf({ QUORUM_DATA, NODE_OPTIONS: `--max-old-space-size=200 ${option}` })
  const { stdout } = spawnSync('sh', [link, 'node', '--print', 'v8.getHeapStatistics().heap_size_limit'], { env })

  // V8 counts three semi-spaces for the young generation.
  expect(Number(stdout) / 2 ** 20).toBe(200 + 3 * size)
})

it('builds its image unless another is named, and never pulls one unasked', () => {
  const { site } = parse(readFileSync('compose.yaml', 'utf8')).services
  expect(site).toMatchObject({ build: '.', image: `\${QUORUM_IMAGE:-quorum}`, pull_policy: 'never' })
})

it('publishes its port to the host alone', () => {
  expect(parse(readFileSync('compose.yaml', 'utf8')).services.site.ports).toEqual(['127.0.0.1:3000:3000'])
})
