import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { runChildProgram, runTool } from '#lib/cli/command/run'

// @not-in-check because it starts several programs.

it("runs programs with our own Node, not the machine's", async () => {
  const others = (process.env.PATH ?? '').split(delimiter).filter((folder) => !folder.includes('node'))
  vi.stubEnv('PATH', others.join(delimiter))
  expect(await runChildProgram('/usr/bin/env', ['node', '-p', 'process.execPath'])).toEqual({
    code: 0,
    output: `${process.execPath}\n`,
  })
  vi.unstubAllEnvs()
})

it('turns off the update check of Prisma and the telemetry of Next', async () => {
  const print = 'process.env.CHECKPOINT_DISABLE + process.env.NEXT_TELEMETRY_DISABLED'
  expect(await runChildProgram(process.execPath, ['-p', print])).toMatchObject({ code: 0, output: '11\n' })
})

it('runs a tool without the help of a shell or PATH, as Windows requires', async () => {
  const ended = await runTool('tsc', ['--version'], { env: { PATH: '' } })
  expect(ended).toEqual({ code: 0, output: expect.stringMatching(/^Version \d/) })
})

it('keeps Next from reading a .env', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-run-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, '.env'), 'STRAY=read')
  const print = "require('@next/env').loadEnvConfig(process.argv[1]); process.env.STRAY ?? 'not read'"
  expect((await runChildProgram(process.execPath, ['-p', print, folder])).output).toBe('not read\n')
})

it.each([
  ['generate', true],
  ['studio', true],
  ['migrate', false],
])("gives prisma %s the database, and skips the engine's download: %s", async (command, skips) => {
  const env = { DATABASE_URL: 'postgresql://127.0.0.1/club' }
  const print = `JSON.stringify([require('./prisma.config.ts').default.datasource.url, 'PRISMA_SCHEMA_ENGINE_BINARY' in process.env])`
  const { output } = await runChildProgram(process.execPath, ['--no-warnings', '-p', print, command], { env })
  expect(JSON.parse(output)).toEqual([env.DATABASE_URL, skips])
})
