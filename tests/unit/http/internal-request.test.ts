import type { IncomingMessage } from 'node:http'
import { expect, it } from 'vitest'
import { addInternalRequestHeader, internalClientAddress } from '#lib/http/internal-request'

const asked = (headers: Record<string, string>) => ({ headers }) as unknown as IncomingMessage

it('recognizes only requests that this process sent to itself', () => {
  const request = asked({ 'x-quorum-inside': 'guessed' })
  expect(internalClientAddress(request)).toBeNull()
  addInternalRequestHeader(request, '9.9.9.9')
  expect(internalClientAddress(request)).toBe('9.9.9.9')
  const mark = String(request.headers['x-quorum-inside'])
  expect(internalClientAddress(asked({}))).toBeNull()
  expect(internalClientAddress(asked({ 'x-quorum-inside': '' }))).toBeNull()
  expect(internalClientAddress(asked({ 'x-quorum-inside': `é${mark.slice(1)}` }))).toBeNull()
  expect(
    internalClientAddress(asked({ 'x-quorum-inside': `${mark.startsWith('a') ? 'b' : 'a'}${mark.slice(1)}` })),
  ).toBeNull()
})
