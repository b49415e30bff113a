import { expect, it } from 'vitest'
import { streamProgressResponse } from '#lib/http/handler/progress-stream'
import { ok, organizersOnly, type Result } from '#lib/result'

it.each([
  [ok(7), { result: 7 }],
  [organizersOnly('import'), { problem: { code: 'organizers-only' } }],
])('sends progress while the work runs, then its end', async (end, line) => {
  const work = Promise.withResolvers<Result<number>>()
  const response = await streamProgressResponse((report) => {
    report({ done: 1 })
    return work.promise
  })
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader()
  const next = async () => JSON.parse((await reader?.read())?.value ?? 'null')
  expect(await next()).toEqual({ progress: { done: 1 } })
  work.resolve(end)
  expect([await next(), await next()]).toMatchObject([line, null])
})

it('keeps the status of a refusal before any progress', async () => {
  const response = await streamProgressResponse(async () => organizersOnly('import'))
  expect([response.status, await response.json()]).toMatchObject([403, { code: 'organizers-only' }])
})
