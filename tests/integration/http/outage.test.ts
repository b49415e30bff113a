import type { ServerResponse } from 'node:http'
import { expect, it } from 'vitest'
import { visitor } from '#lib/auth/actor'
import { boardDb, db, type Tx, transaction } from '#lib/db/client'
import { unexpectedErrorResponse } from '#lib/http/handler/handle-json-route'
import { type RequestContext, withRequestContext } from '#lib/http/request-context'
import { outagePage } from '#lib/http/response/outage-page'
import { runActionAs } from '#lib/http/run-server-action'
import { newId } from '#lib/ids'
import { allowOutageLog } from '#tests/support/runner/strict-log'

allowOutageLog()

/** Whether a failed request is recorded as an outage. */
async function outageOf(work: () => Promise<unknown>): Promise<boolean> {
  const context: RequestContext = { response: {} as ServerResponse, address: '', loopback: false, nonce: '' }
  await withRequestContext(context, () => expect(work()).rejects.toThrow())
  return context.outage === true
}

const cut = (client: Pick<Tx, '$queryRaw'>) => client.$queryRaw`SELECT pg_terminate_backend(pg_backend_pid())`

it('recognizes a lost connection at any query of a request', async () => {
  expect(await outageOf(() => cut(db()))).toBe(true)
  expect(await outageOf(() => cut(boardDb()))).toBe(true)
  expect(await outageOf(() => transaction(cut))).toBe(true)
})

it('says that the disk is full: in a form, in the API, and on a page', async () => {
  const write = () =>
    transaction((tx) => tx.$queryRaw<never>`DO 'BEGIN RAISE EXCEPTION USING ERRCODE = ''53100''; END'`)
  const context: RequestContext = { response: {} as ServerResponse, address: '', loopback: false, nonce: '' }
  const said = { code: 'unavailable', message: expect.stringContaining('disk is full') }
  expect(await withRequestContext(context, () => runActionAs(visitor, write))).toMatchObject({ failure: said })
  const answer = await write().catch(unexpectedErrorResponse)
  expect([answer.status, await answer.json()]).toMatchObject([503, { code: said.code, detail: said.message }])
  expect(outagePage('', context.diskFull)).toContain('disk is full')
})

it('does not mistake a bug for an outage', async () => {
  const id = newId()
  const person = { id, email: `${id}@example.org`, name: 'Ana' }
  const twice = async (client: Tx) => {
    await client.person.create({ data: person })
    await client.person.create({ data: person })
  }
  expect(await outageOf(() => twice(db()))).toBe(false)
  expect(await outageOf(() => db().$queryRaw`SELECT nothing`)).toBe(false)
})
