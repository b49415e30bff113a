import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { fakePrograms } from '#tests/support/runner/fake-programs'

// Runs the workflow's scripts with stand-ins for gh and docker, which record their arguments.

type Step = { name?: string; run?: string; with?: { name?: string; path?: string } }

const { jobs } = parse(readFileSync('.github/workflows/release.yml', 'utf8'))
const container = parse(readFileSync('.github/workflows/container.yml', 'utf8'))

function runStep(steps: Step[], name: RegExp, { tag = 'v1.2.0', failing = 'nothing', latestRelease = 'v1.1.0' } = {}) {
  const record = `echo "\${0##*/} $*" >> calls; [ "$1" != ${failing} ] || exit 1`
  const list = `[ "$2" != list ] || echo ${latestRelease}`
  const folder = fakePrograms({
    docker: record,
    gh: `${record}; ${list}; mkdir -p files; touch files/quorum-1.2.0.tgz`,
  })
  writeFileSync(join(folder, 'package.json'), '{ "version": "1.2.0", "type": "module" }')
  const env = {
    NODE_ENV: 'test' as const,
    PATH: folder + delimiter + process.env.PATH,
    GH_REPO: 'Lean-Coffee/Quorum',
    GH_TOKEN: 'the-token',
    GITHUB_ACTOR: 'ana',
    GITHUB_REF_NAME: tag,
    GITHUB_RUN_ID: '7',
    GITHUB_SERVER_URL: 'https://git.example.org',
  }

  // The options are those that GitHub gives to `shell: bash`.
  const script = steps.find((step) => name.test(step.name ?? ''))?.run ?? 'exit 99'
  const { status, stdout } = spawnSync('bash', ['-eo', 'pipefail', '-c', script], {
    cwd: folder,
    env,
    encoding: 'utf8',
  })

  const read = (file: string) => (existsSync(join(folder, file)) ? readFileSync(join(folder, file), 'utf8') : '')
  return { status, stdout, calls: read('calls').trim().split('\n'), notes: read('notes.md') }
}

it('refuses a tag that differs from the version', () => {
  expect(runStep(jobs.package.steps, /tag names the version/).status).toBe(0)
  expect(runStep(jobs.package.steps, /tag names the version/, { tag: 'v1.3.0' })).toMatchObject({
    status: 1,
    stdout: '::error::The tag is v1.3.0, but package.json has version 1.2.0.\n',
  })
})

it('releases the files that the steps without a clone name', () => {
  const folder = fakePrograms({ npm: 'true' })
  const env = { NODE_ENV: 'test' as const, PATH: folder + delimiter + process.env.PATH, RUNNER_TEMP: folder }
  const { run } = jobs.package.steps.find((step: Step) => step.run?.includes('npm pack'))

  expect(spawnSync('bash', ['-eo', 'pipefail', '-c', run], { env }).status).toBe(0)

  const files = readdirSync(join(folder, 'files')).sort()
  expect(files).toEqual([
    'Caddyfile',
    'caddy-restart.conf',
    'compose.yaml',
    'earlier-domain.caddy',
    'nginx.conf',
    'quorum.env.example',
  ])
  const steps = /^## Without a clone$.*?^## /ms.exec(readFileSync('docs/container.md', 'utf8'))?.[0]
  for (const file of files) expect(steps).toContain(file)
})

it('pushes the image under the repository’s name in lower case, and then makes the release', () => {
  const { status, calls, notes } = runStep(jobs.publish.steps, /makes the release/)

  expect(status).toBe(0)
  expect(calls).toEqual([
    'gh release list --exclude-drafts --limit 1000 --json tagName --jq .[].tagName',
    'gh run download 7 --name files --dir files',
    'gh run download 7 --name image --dir image',
    'docker load --input image/quorum.tar',
    'docker tag quorum ghcr.io/lean-coffee/quorum:1.2.0',
    'docker login ghcr.io --username ana --password-stdin',
    'docker push ghcr.io/lean-coffee/quorum:1.2.0',
    'gh release create v1.2.0 files/quorum-1.2.0.tgz --verify-tag --title Quorum 1.2.0 --notes-file notes.md',
  ])
  expect(notes).toContain('`ghcr.io/lean-coffee/quorum:1.2.0`')
  expect(notes).toContain('(https://git.example.org/Lean-Coffee/Quorum/blob/v1.2.0/docs/upgrading.md)')
})

it('replaces nothing if the tag is released already', () => {
  expect(runStep(jobs.publish.steps, /makes the release/, { latestRelease: 'v1.2.0' })).toMatchObject({
    status: 1,
    stdout: '::error::v1.2.0 is released already.\n',
    calls: [expect.stringMatching(/^gh release list/)],
  })
})

it('pushes nothing if GitHub doesn’t say which releases there are', () => {
  expect(runStep(jobs.publish.steps, /makes the release/, { failing: 'release' })).toMatchObject({
    status: 1,
    calls: [expect.stringMatching(/^gh release list/)],
  })
})

it('makes no release if the image can’t be pushed', () => {
  const { status, calls } = runStep(jobs.publish.steps, /makes the release/, { failing: 'push' })

  expect(status).toBe(1)
  expect(calls.at(-1)).toMatch(/^docker push/)
})

it('downloads what the other jobs upload, with the image that the container’s workflow tests', () => {
  const uploadsOf = (steps: Step[]) => steps.flatMap((step) => (step.with?.path ? step.with : []))

  expect(jobs.image).toEqual({ uses: './.github/workflows/container.yml' })
  expect(container.on).toHaveProperty('workflow_call')
  expect(uploadsOf(container.jobs.container.steps)).toMatchObject([{ name: 'image', path: 'quorum.tar' }])
  expect(uploadsOf(jobs.package.steps)).toMatchObject([{ name: 'files' }])
})
