import { readFileSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { expect, it, onTestFinished, vi } from 'vitest'
import { type LaunchConfig, spawnPostgresProgram } from '#lib/db/embedded/postgres-launch-config'
import { withAllocatorSettings } from '../../../lib/cli/bootstrap/allocator-settings.mjs'

it('sets each variable of malloc unless the operator has', () => {
  expect(withAllocatorSettings({ PORT: '80', MALLOC_ARENA_MAX: '8' })).toEqual({
    PORT: '80',
    MALLOC_ARENA_MAX: '8',
    MALLOC_MMAP_THRESHOLD_: '131072',
    MALLOC_TRIM_THRESHOLD_: '1048576',
  })
})

it('gives the image the same values', () => {
  const inImage = [...readFileSync('Dockerfile', 'utf8').matchAll(/(MALLOC_\w+)=(\d+)/g)]

  expect(Object.fromEntries(inImage.map(([, name, value]) => [name, value]))).toEqual(withAllocatorSettings({}))
})

it('passes them on to the embedded PostgreSQL, which gets no other setting', async () => {
  onTestFinished(() => void vi.unstubAllEnvs())
  vi.stubEnv('MALLOC_TRIM_THRESHOLD_', '4096')
  vi.stubEnv('PGPORT', '1')
  const asThisUser = { prefix: [] } as unknown as LaunchConfig

  const { stdout } = spawnPostgresProgram(asThisUser, () => ['env'], { output: ['pipe', 'ignore'] })

  const variables = stdout ? await text(stdout) : ''
  expect(variables).toContain('MALLOC_TRIM_THRESHOLD_=4096')
  expect(variables).not.toContain('PGPORT')
})
