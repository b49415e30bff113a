import { expect, it } from 'vitest'
import { getOrCreateInstallationId } from '#lib/db/installation-id-for-cookies'

it('keeps the id that was offered first', async () => {
  expect(await getOrCreateInstallationId('first')).toBe('first')
  expect(await getOrCreateInstallationId('second')).toBe('first')
})

it('gives servers that start together the same id', async () => {
  const agreed = await Promise.all(['a', 'b', 'c', 'd'].map((id) => getOrCreateInstallationId(id)))
  expect(new Set(agreed).size).toBe(1)
})
