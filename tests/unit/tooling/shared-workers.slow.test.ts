import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { runTool } from '#lib/cli/command/run'
import { inOrderEnv } from '#tests/commands/testing/files'
import { type Result, resultsIn } from '#tests/commands/testing/results'
import type { FileRun } from '#tests/support/runner/file-order'

// Runs Vitest itself, with our configuration, on files that are written here.

/** Inside the clone, where the files find our packages. */
mkdirSync('tests/.results', { recursive: true })
const folder = mkdtempSync('tests/.results/workers-')
const pathOf = (name: string) => join(folder, `${name}.test.ts`)

afterAll(() => rmSync(folder, { recursive: true }))

const config = `import ours from '../../../vitest.config.ts'
  const [unit] = ours.test.projects
  export default { test: { ...ours.test, projects: [{ test: { ...unit.test, include: ['${folder}/*.test.ts'] } }] } }`

/** The body of each file's only test. */
const bodies = {
  leaves: `globalThis.left = { ticks: 0 }
    setTimeout(() => {}, 600_000)
    setInterval(() => left.ticks++, 5).unref()
    left.server = net.createServer().listen(0, '127.0.0.1')
    await once(left.server, 'listening')
    left.socket = net.connect(left.server.address().port, '127.0.0.1')
    dgram.createSocket('udp4').bind(0, '127.0.0.1')
    spawn('cat')`,
  next: `const { ticks } = left
    await new Promise((resolve) => setTimeout(resolve, 20))
    expect([left.ticks, left.server.listening, left.socket.destroyed]).toEqual([ticks, false, true])`,
  late: `setTimeout(() => log().warn('too late'), 200)`,
  tidy: `const server = http.createServer((_, response) => response.end()).listen(0, '127.0.0.1')
    await once(server, 'listening')
    await fetch('http://127.0.0.1:' + server.address().port, { signal: AbortSignal.timeout(600_000) })
    server.close()`,
}

const imports = `import { spawn } from 'node:child_process'; import dgram from 'node:dgram'; import { once } from 'node:events'
  import http from 'node:http'; import net from 'node:net'; import { expect, it } from 'vitest'; import { log } from '#lib/log'`

async function run(names: string[], env: Record<string, string>): Promise<{ tests: Result[]; files: FileRun[] }> {
  const [report, files] = [join(folder, 'report.json'), join(folder, 'files.json')]
  const reporters = [
    '--reporter=json',
    `--outputFile.json=${report}`,
    '--reporter=./tests/support/runner/file-order.ts',
  ]
  const args = ['run', '--root=.', `--config=${folder}/config.ts`, ...reporters, ...names.map(pathOf)]

  await runTool('vitest', args, { env: { ...env, QUORUM_TEST_FILES_REPORT: files } })

  return { tests: resultsIn(readFileSync(report, 'utf8')), files: JSON.parse(readFileSync(files, 'utf8')) }
}

beforeAll(() => {
  writeFileSync(join(folder, 'config.ts'), config)
  for (const [name, body] of Object.entries(bodies))
    writeFileSync(pathOf(name), `${imports}\nit('runs', async () => {\n${body}\n})`)
})

describe('files in a given order', () => {
  // Neither by name nor by size.
  const names = ['tidy', 'late', 'leaves', 'next']
  let ran: Awaited<ReturnType<typeof run>>

  const errorsOf = (name: string) =>
    ran.tests.filter((test) => test.name.startsWith(pathOf(name))).flatMap(({ error }) => error ?? [])

  beforeAll(async () => {
    ran = await run(names, inOrderEnv(names.map(pathOf)))
  }, 120_000)

  it('run in one worker, in that order', () => {
    expect(ran.files).toMatchObject(names.map((name) => ({ file: pathOf(name), worker: 'unit 1' })))
  })

  it('have a time that includes what follows their last test', () => {
    expect(ran.files.find(({ file }) => file === pathOf('late'))?.ms).toBeGreaterThan(150)
  })

  it.each([
    ['a timer of 600000 ms', 5],
    ['an interval of 5 ms', 6],
    ['a server', 7],
    ['a socket', 9],
    ['a UDP socket', 10],
    ['a program', 11],
  ])('fail if they leave %s, with the line that started it', (what, line) => {
    expect(errorsOf('leaves')).toEqual([expect.stringMatching(`${what}, started at .*leaves.test.ts:${line}:`)])
  })

  it('pass after such a file, whose work was stopped', () => {
    expect(ran.tests).toContainEqual(expect.objectContaining({ name: `${pathOf('next')}: runs`, error: undefined }))
    expect(errorsOf('next')).toEqual([])
  })

  it('pass if their connections are only about to close', () => {
    expect(errorsOf('tidy')).toEqual([])
  })

  it('fail on what they log after their last test', () => {
    expect(errorsOf('late')).toEqual([expect.stringContaining('too late')])
  })
})

it('reports the files of each worker apart', async () => {
  const { files } = await run(['late', 'tidy'], { QUORUM_TEST_WORKERS: '2' })

  expect(files.map(({ worker }) => worker).sort()).toEqual(['unit 1', 'unit 2'])
})

it.each([[[]], [['tests/unit']], [['tests/unit/missing.test.ts']]])('refuses to run %j in order', (files) => {
  expect(() => inOrderEnv(files)).toThrow('--in-order')
})
