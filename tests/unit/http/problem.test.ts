import { expect, it } from 'vitest'
import { problemResponse } from '#lib/http/response/problem-response'

it('has the message in detail, and in title for programs that read only that', async () => {
  const fields = { email: ['Not that one.'] }
  const answer = problemResponse({
    kind: 'limited',
    code: 'too-many',
    message: 'Please wait.',
    retryAfter: 1.2,
    fields,
  })
  expect(answer.headers.get('content-type')).toBe('application/problem+json')
  expect(answer.headers.get('retry-after')).toBe('2')
  expect(await answer.json()).toEqual({
    type: 'about:blank',
    title: 'Please wait.',
    detail: 'Please wait.',
    status: 429,
    code: 'too-many',
    fields,
  })
})
