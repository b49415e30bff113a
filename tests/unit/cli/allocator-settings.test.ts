import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { withAllocatorSettings } from '../../../lib/cli/bootstrap/allocator-settings.mjs'

it('sets each variable of malloc unless the operator has', () => {
  expect(withAllocatorSettings({ PORT: '80', MALLOC_ARENA_MAX: '8' })).toEqual({
    PORT: '80',
    MALLOC_ARENA_MAX: '8',
    MALLOC_MMAP_THRESHOLD_: '1048576',
    MALLOC_TRIM_THRESHOLD_: '1048576',
  })
})

it('gives the image the same values', () => {
  const inImage = [...readFileSync('Dockerfile', 'utf8').matchAll(/(MALLOC_\w+)=(\d+)/g)]

  expect(Object.fromEntries(inImage.map(([, name, value]) => [name, value]))).toEqual(withAllocatorSettings({}))
})
