import { expect, it } from 'vitest'
import { lruCache } from '#lib/lru'

it('makes each value once, and forgets the least recently used one', () => {
  const made: string[] = []
  const cached = lruCache<number>(2)
  for (const key of 'abacab') cached(key, () => made.push(key))
  expect(made.join('')).toBe('abcb')
})

it('stores neither null nor a rejected promise', async () => {
  const cached = lruCache<Promise<string> | null>(1)
  await expect(cached('a', () => Promise.reject(new Error('broken')))).rejects.toThrow('broken')
  expect(await cached('a', async () => 'second try')).toBe('second try')
  expect(cached('b', () => null)).toBeNull()
  expect(await cached('a', async () => 'third try')).toBe('second try')
})
