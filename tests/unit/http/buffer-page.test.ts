import { IncomingMessage, ServerResponse } from 'node:http'
import { Socket } from 'node:net'
import { expect, it } from 'vitest'
import { bufferPage } from '#lib/http/response/buffer-page'
import { correctNextErrorStatuses } from '#lib/http/response/next-error-statuses'
import { outagePage } from '#lib/http/response/outage-page'

const contextOf = (response: ServerResponse) => ({ response, address: '', loopback: false, nonce: 'x' })

/** What reaches Next's compression when Next sends these bytes in two chunks. */
function sent(type: string, text: string, cut: number): string[] {
  const response = new ServerResponse(new IncomingMessage(new Socket()))
  const calls: string[] = []
  bufferPage(contextOf(response))
  const compressed = Object.assign(response, {
    write: (chunk: Uint8Array) => calls.push(Buffer.from(chunk).toString()) > 0,
    flush: () => calls.push('flush'),
    end: () => calls.push('end'),
  })
  response.setHeader('Content-Type', type).flushHeaders()
  expect(response.headersSent).toBe(true)
  const bytes = Buffer.from(text)
  for (const chunk of [bytes.subarray(0, cut), bytes.subarray(cut)]) {
    expect(compressed.write(chunk)).toBe(true)
    compressed.flush()
  }
  compressed.end()
  return calls
}

const page = (file: string) => `é<script src="/a.js" async=""${file}></script><script nonce="x">run()</script>`

it('sends a page in one piece, without the nonce of its script files', () => {
  // The first cut is within a letter, the second within a tag.
  for (const cut of [1, 20])
    expect(sent('text/html; charset=utf-8', page(' nonce="x"'), cut)).toEqual([page(''), 'end'])
})

it('passes on each chunk of anything else at once, unchanged', () => {
  const text = page(' nonce="x"')
  expect(sent('text/event-stream', text, 2)).toEqual(['é', 'flush', text.slice(1), 'flush', 'end'])
})

it('leaves the page about an outage in place of the one that Next writes', () => {
  const request = Object.assign(new IncomingMessage(new Socket()), { method: 'GET', url: '/' })
  const response = new ServerResponse(request)
  const bodies: unknown[] = []
  const context = { ...contextOf(response), outage: true }
  correctNextErrorStatuses(request, context)
  bufferPage(context)
  const send = (body: unknown) => bodies.push(body)
  Object.assign(response, { write: send, end: send })
  response.statusCode = 500
  response.setHeader('Content-Type', 'text/html').flushHeaders()
  response.write(page(''))
  response.end()
  expect(bodies).toEqual([outagePage('x', undefined)])
})

it('holds an answer to the router with its headers, and drops a status that the page sets late', () => {
  const response = new ServerResponse(Object.assign(new IncomingMessage(new Socket()), { method: 'GET' }))
  const calls: string[] = []
  bufferPage(contextOf(response))
  Object.assign(response, {
    write: (chunk: Buffer) => calls.push(`${response.statusCode} ${chunk}`),
    end: () => calls.push('end'),
  })

  response.setHeader('Content-Type', 'text/x-component').flushHeaders()
  response.write('one,')
  expect([response.headersSent, calls]).toEqual([false, []])

  response.statusCode = 404
  response.write('two')
  response.end()
  expect(calls).toEqual(['200 one,two', 'end'])
})

it.each([
  [503, 'the database was out of reach', false],
  [200, 'only the disk is full', true],
])('answers the router with %i if %s', (status, _why, diskFull) => {
  const response = new ServerResponse(Object.assign(new IncomingMessage(new Socket()), { method: 'GET' }))
  bufferPage({ ...contextOf(response), outage: true, diskFull })

  response.setHeader('Content-Type', 'text/x-component').flushHeaders()
  response.write('a page')
  response.end()

  expect([response.statusCode, response.writableEnded]).toEqual([status, true])
})
