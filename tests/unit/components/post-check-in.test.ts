import { afterEach, expect, it, vi } from 'vitest'
import { postCheckIn } from '#components/events/check-in/post-check-in.ts'

const guest = { personId: 'ana', came: true }
const walkIn = { id: 'new', name: 'Cy', email: '' }

afterEach(() => vi.unstubAllGlobals())

it.each([
  ['the site’s yes', guest, 200, 'null', 'saved'],
  ['a walk-in’s id', walkIn, 200, '{"personId":"cy"}', 'saved'],
  ['the site’s refusal', guest, 404, '{"code":"no-such-guest"}', 'refused'],
  ['an ended session', guest, 401, '{"code":"sign-in-first"}', 'signed-out'],
  ['a rate limit', walkIn, 429, '{"code":"too-many"}', 'try-again'],
  ['a Wi-Fi’s sign-in page', guest, 200, '<h1>Sign in</h1>', 'try-again'],
  ['an empty answer', guest, 200, '', 'try-again'],
  ['a proxy’s JSON', guest, 200, '{"captive":true}', 'try-again'],
  ['a proxy’s JSON for a walk-in', walkIn, 200, '{"captive":true}', 'try-again'],
  ['a proxy’s refusal', guest, 403, '{"blocked":true}', 'try-again'],
])('knows what to do after %s', async (_answer, checkIn, status, body, kind) => {
  vi.stubGlobal('fetch', async () => new Response(body, { status }))

  expect(await postCheckIn('event', checkIn)).toMatchObject({ kind })
})
