import { afterAll, beforeAll, expect, test } from 'vitest'
import { newAccessToken } from '#lib/auth/access-token'
import { siteUrl } from '#tests/site/support/shared-site'
import { insert, leaveSite, makeWorld, reachSite, type Site } from '#tests/support/roles/world'

let site: Site

beforeAll(async () => {
  site = await reachSite(siteUrl)
})

afterAll(() => leaveSite(site))

test('a program publishes an event with an access token, and one that was revoked gets 401', async () => {
  const { draft, personIds } = await makeWorld(site)
  const { token, hash } = newAccessToken()
  const row = { id: crypto.randomUUID(), personId: personIds.organizer, name: 'Planner', hash }
  await insert(site, 'AccessToken', row)
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  const address = `${siteUrl}/api/organize/events/${draft.id}`
  const publish = () =>
    fetch(`${address}/status`, { method: 'POST', headers, body: JSON.stringify({ action: 'publish' }) })
  expect((await publish()).status).toBe(200)
  expect(await (await fetch(address, { headers })).json()).toMatchObject({ id: draft.id, status: 'published' })
  // A token is for what organizers do together, not for the person's own account.
  expect((await fetch(`${siteUrl}/api/own-data`, { headers })).status).toBe(401)
  await site.client.query('DELETE FROM "AccessToken" WHERE id = $1', [row.id])
  const refused = await publish()
  expect([refused.status, ((await refused.json()) as { code: string }).code]).toEqual([401, 'bad-token'])
})
