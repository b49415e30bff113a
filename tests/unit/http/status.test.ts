import { type IncomingMessage, ServerResponse } from 'node:http'
import { expect, it } from 'vitest'
import type { RequestContext } from '#lib/http/request-context'
import { correctNextErrorStatuses } from '#lib/http/response/next-error-statuses'

function answerTo(headers: Record<string, string>, known: Partial<RequestContext> = {}) {
  const request = { method: 'POST', url: '/settings', headers } as unknown as IncomingMessage
  const response = new ServerResponse(request)
  const context: RequestContext = { response, address: '', loopback: true, nonce: '', ...known }
  correctNextErrorStatuses(request, context)
  return { response, context }
}

it('turns 500 into 400 if Next could not decode its own format', () => {
  for (const headers of [{ 'next-action': 'x' }, { 'content-type': 'multipart/form-data' }, { rsc: '1' }]) {
    const { response, context } = answerTo(headers)
    response.statusCode = 500
    expect(response.statusCode).toBe(400)
    // The page rendered for the refusal reads the session; then Next sets its 500 again.
    context.identified = true
    response.statusCode = 500
    expect(response.statusCode).toBe(400)
  }
})

it('keeps 500 for our own bugs', () => {
  const afterAsking = answerTo({ 'next-action': 'x' }, { identified: true }).response
  const ordinary = answerTo({}).response
  for (const response of [afterAsking, ordinary]) {
    response.statusCode = 500
    expect(response.statusCode).toBe(500)
  }
})

it('distinguishes an outage from a bug, and sends Retry-After', () => {
  const { response } = answerTo({}, { outage: true })
  response.statusCode = 200
  expect(response.statusCode).toBe(200)
  response.statusCode = 500
  expect([response.statusCode, response.getHeader('retry-after')]).toEqual([503, 5])
})
