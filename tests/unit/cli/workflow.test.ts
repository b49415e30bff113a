import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'

const folder = '.github/workflows'
const workflows = readdirSync(folder).map((name) => readFileSync(`${folder}/${name}`, 'utf8'))
const lines = workflows.flatMap((text) => text.split('\n'))
const read = (name: string) => parse(readFileSync(`${folder}/${name}.yml`, 'utf8'))

it('runs the same commands as contributors', () => {
  // The container's workflow runs those of operators, and release-workflow.slow.test.ts runs those of a release.
  const ours = workflows
    .filter((text) => !/^name: (?:container|release)$/m.test(text))
    .flatMap((text) => text.split('\n'))
  expect(ours.filter((line) => /^ +(?:- )?run:/.test(line)).map((line) => line.trim())).toEqual([
    '- run: npm audit --audit-level=high',
    '- run: npm test',
    `- run: npm run test:slow -- --shard \${{ matrix.shard }}/\${{ strategy.job-total }}`,
    '- run: npm test',
    '- run: npm run test:browsers',
    '- run: npm run check -- tests/own-sites/first-start.test.ts',
  ])
})

it('gives each tier a job that waits for no other', () => {
  const jobs = Object.values<{ needs?: unknown; steps: { run?: string }[] }>(read('test').jobs)

  for (const { needs, steps } of jobs) {
    expect(steps.filter(({ run }) => run)).toHaveLength(1)
    expect(needs).toBeUndefined()
  }
})

it('has a job for each shard of the slow tier, from the first to the last', () => {
  expect(read('test').jobs.slow.strategy).toEqual({ 'fail-fast': false, matrix: { shard: [1, 2, 3, 4] } })
})

it('runs npm test on macOS and from an older Node, and audits pull requests', () => {
  const { strategy, steps } = read('test').jobs.laptops

  expect(strategy.matrix.include).toMatchObject([{ os: 'macos-26', node: 26 }, { node: 20 }])
  expect(steps).toContainEqual({ run: 'npm test' })
  expect(read('audit').on).toHaveProperty('pull_request')
})

it('pins actions to a commit, with the version in a comment', () => {
  const used = lines.filter((line) => /\buses: (?!\.\/\.github\/workflows\/)/.test(line))
  expect(used.length).toBeGreaterThan(0)
  expect(used.filter((line) => !/uses: [\w-]+\/[\w-]+@[0-9a-f]{40} # v\d+(?:\.\d+)*$/.test(line))).toEqual([])
})

// GitHub moves a label such as `ubuntu-latest` to a new system, which can fail a job without any change of ours.
it('names runner images by version', () => {
  type Job = { uses?: string; 'runs-on': string; strategy?: { matrix: { os?: string[]; include?: { os: string }[] } } }
  const jobs = workflows.flatMap((text) => Object.values<Job>(parse(text).jobs)).filter(({ uses }) => !uses)
  const images = jobs.flatMap((job) => {
    const matrix = job.strategy?.matrix
    return matrix?.os ?? matrix?.include?.map(({ os }) => os) ?? [job['runs-on']]
  })

  expect(images.length).toBeGreaterThan(0)
  expect(images.filter((image) => !/^(?:ubuntu|macos|windows)-\d[\d.]*$/.test(image))).toEqual([])
})

it('has read-only access except to publish a release, stores no credentials, and never uses pull_request_target', () => {
  const publishJob = /^ {2}publish:\n(?: {4}.*\n|\n)*/m
  const withoutPublishing = workflows.map((text) =>
    /^name: release$/m.test(text) ? text.replace(publishJob, '') : text,
  )

  for (const text of withoutPublishing) {
    expect(text.match(/^ *permissions:(?:\n(?: {2,}.*)|.*)/gm)).toEqual(['permissions:\n  contents: read'])
    expect(text).toMatch(/actions\/checkout@.*\n +with:\n +persist-credentials: false/)
    expect(text).not.toMatch(/pull_request_target|secrets\.|github\.token|write-all/)
  }
})

it('publishes only for a tag, after the other jobs, and uses no action for it', () => {
  const { on, jobs } = read('release')

  expect(on).toEqual({ push: { tags: ['v*'] } })
  expect(jobs.publish.permissions).toEqual({ actions: 'read', contents: 'write', packages: 'write' })
  expect(jobs.publish.needs).toEqual(['image', 'package'])
  expect(jobs.publish.if).toBeUndefined()
  expect(JSON.stringify(jobs.publish)).not.toMatch(/"uses"|secrets\./)
})

// GitHub turns off a workflow with a schedule after 60 quiet days, and pull requests would then go untested.
it('has a schedule only for the audit', () => {
  const scheduled = workflows.filter((text) => /^ +schedule:/m.test(text))
  expect(scheduled.map((text) => /^name: (.*)/m.exec(text)?.[1])).toEqual(['audit'])
})
