import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { OutageWatch } from '#lib/http/server/outage-watch'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('the database does not answer')

/** A server whose pages wait until the test answers them. `/fast` is answered at once. */
async function serve(database: { answers: boolean }) {
  const check = vi.fn(async () => ({ answers: database.answers, idleBackends: [] }))
  const watch = new OutageWatch(check)
  const waiting: ServerResponse[] = []

  const server = createServer((request, response) => {
    watch.watch({ response, address: '', loopback: true, nonce: '' })
    if (request.url === '/fast') response.end()
    else waiting.push(response)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())

  const { port } = server.address() as AddressInfo
  const statusOf = async (path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).status
  return { check, waiting, statusOf }
}

it('lets a slow page finish while the database answers, and checks nothing for a fast one', async () => {
  const { check, waiting, statusOf } = await serve({ answers: true })
  expect(await statusOf('/fast')).toBe(200)
  expect(check).not.toHaveBeenCalled()

  const slow = statusOf('/slow')
  await expect.poll(() => check.mock.settledResults.length).toBeGreaterThan(0)
  waiting[0]?.end()
  expect(await slow).toBe(200)
})

it('shows the outage to waiting and new pages, until the database answers again', async () => {
  const database = { answers: false }
  const { statusOf } = await serve(database)
  expect(await statusOf('/slow')).toBe(503)
  expect(await statusOf('/fast')).toBe(503)

  database.answers = true
  await expect.poll(() => statusOf('/fast')).toBe(200)
})
