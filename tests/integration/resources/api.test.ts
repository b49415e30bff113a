import type { ServerResponse } from 'node:http'
import { afterAll, beforeEach, expect, it } from 'vitest'
import { listResources } from '#domains/resources/api'
import { newAccessToken } from '#lib/auth/access-token'
import { db } from '#lib/db/client'
import type { Handler } from '#lib/http/handler/api-operation'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { aPage, aPaper } from '#tests/integration/support/mentions'
import { aMember } from '#tests/support/community/factories'
import * as edit from '../../../app/api/organize/resources/[resourceId]/route.ts'
import * as status from '../../../app/api/organize/resources/[resourceId]/status/route.ts'
import * as create from '../../../app/api/organize/resources/route.ts'
import * as one from '../../../app/api/resources/[resourceId]/route.ts'
import * as list from '../../../app/api/resources/route.ts'

let authorization: string

beforeEach(async () => {
  const { token, hash } = newAccessToken()
  const { id: personId } = await aMember('Olga', 'organizer')
  await db().accessToken.create({ data: { id: newId(), personId, name: 'Script', hash } })
  authorization = `Bearer ${token}`
})

afterAll(closeRateLimiters)

/** The body of an answer, or the code of a refusal. Reads as a visitor, and writes with the token. */
async function ask(route: Handler, { resourceId = '', query = '', body }: Partial<Asked>) {
  const headers = { authorization, 'content-type': 'application/json' }
  const request = new Request(
    `http://127.0.0.1:3000/api?${query}`,
    body && { method: 'POST', headers, body: JSON.stringify(body) },
  )
  const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  const answer = await withRequestContext(context, () => route(request, { params: Promise.resolve({ resourceId }) }))
  const said = await answer.json()
  return answer.ok ? said : said.code
}

type Asked = { resourceId: string; query: string; body: object }

it('adds a resource, takes back what it returned with a change, merges and deletes', async () => {
  const body = { title: 'Raft', kind: 'paper', url: 'https://example.org/raft', tags: ['logs'] }
  const { id: resourceId } = await ask(create.POST, { body })
  expect(await ask(create.POST, { body })).toBe('already-in-library')
  const read = await ask(one.GET, { resourceId })
  expect(read).toMatchObject({ ...body, author: null, year: null, line: '', revision: 0 })
  expect(await ask(edit.POST, { resourceId, body: { ...read, author: 'Ongaro' } })).toBeNull()
  expect(await ask(edit.POST, { resourceId, body: { ...read, author: 'Stale' } })).toBe('edited-meanwhile')
  expect(await ask(one.GET, { resourceId })).toEqual({ ...read, author: 'Ongaro', revision: 1 })
  const { id: into } = await aPaper('Consensus')
  expect(await ask(status.POST, { resourceId, body: { action: 'merge', into } })).toBeNull()
  expect(await ask(one.GET, { resourceId })).toBe('no-such-resource')
  expect(await ask(status.POST, { resourceId: into, body: { action: 'delete' } })).toBeNull()
  expect(await ask(list.GET, {})).toEqual({ resources: [], total: 0 })
})

it.each<[object, object?]>([
  [{}],
  [{ title: 'Paxos' }],
  [{ url: null }],
  [{ url: '' }, { url: null }],
  [
    { author: '', year: null },
    { author: null, year: null },
  ],
  [{ line: '', tags: [] }],
  [
    { line: null, tags: null },
    { line: '', tags: [] },
  ],
])('changes only %j of a resource', async (change, changed = change) => {
  const about = { author: 'Ongaro', year: 2014, line: 'Readable.', tags: ['logs'], startHere: true }
  const body = { title: 'Raft', kind: 'paper', url: 'https://example.org/raft', ...about }
  const { id: resourceId } = await ask(create.POST, { body })
  const before = await ask(one.GET, { resourceId })

  expect(await ask(edit.POST, { resourceId, body: { ...change, revision: 0 } })).toBeNull()

  expect(await ask(one.GET, { resourceId })).toEqual({ ...before, ...changed, revision: 1 })
})

it('lists resources in pages, as documented, and no pages of ours', async () => {
  for (const title of ['A', 'B', 'C']) await aPaper(title, null, ['logs'])
  await aPaper('Untagged')
  const page = await aPage('Ours')
  const second = await ask(list.GET, { query: 'tag=Logs&kind=paper&sort=title&limit=2&page=2&discussed=false' })
  expect(second).toMatchObject({ resources: [{ title: 'C' }], total: 3 })
  expect(listResources.answers[200]).toSatisfy((shape) => shape.safeParse(second).success)
  expect((await ask(list.GET, {})).total).toBe(4)
  expect(await ask(one.GET, { resourceId: page.id })).toBe('no-such-resource')
})

it('keeps other names unless an edit sends some, and joins them with the title in a merge', async () => {
  const body = { title: 'Compilers', kind: 'book' }
  const { id: resourceId } = await ask(create.POST, { body: { ...body, otherNames: ['Dragon book', 'Dragon book'] } })
  const namesOf = async () => (await ask(one.GET, { resourceId })).otherNames
  await ask(edit.POST, { resourceId, body: { ...body, author: 'Aho', revision: 0 } })
  expect(await namesOf()).toEqual(['Dragon book'])
  const other = { title: 'Aho, Sethi, Ullman', kind: 'book', otherNames: ['dragon BOOK', 'compilers', 'ASU'] }
  const { id } = await ask(create.POST, { body: other })
  await ask(status.POST, { resourceId: id, body: { action: 'merge', into: resourceId } })
  expect(await namesOf()).toEqual(['Dragon book', 'Aho, Sethi, Ullman', 'ASU'])
  for (const otherNames of [[' '], ['x'.repeat(201)], [...'abcdefghijk']])
    expect(await ask(edit.POST, { resourceId, body: { ...body, otherNames, revision: 2 } })).toBe('invalid')
  await ask(edit.POST, { resourceId, body: { ...body, otherNames: [], revision: 2 } })
  expect(await namesOf()).toEqual([])
})
