import { runHealthChecks } from '#domains/health/queries'
import * as api from '#domains/site/api'
import { isOrganizer, visitor } from '#lib/auth/actor'
import { actorOfCookieHeader } from '#lib/auth/session'
import { handle } from '#lib/http/handler/handle-json-route'
import { requireRequestContext } from '#lib/http/request-context'
import type { ApiRequest } from '#lib/http/request-url-and-headers'

/** The health check. It answers 503 if the database is unreachable or the server is stopping. */
export const GET = handle(api.readHealth, async ({ request }) => {
  const health = await runHealthChecks()
  const { status } = health
  const shown: api.ShownHealth = (await maySeeHealthDetails(request)) ? health : { status }
  const serves = status === 'ok' || status === 'degraded'
  return Response.json(shown, {
    status: serves ? 200 : 503,
    headers: { 'cache-control': 'no-store', ...(!serves && { 'retry-after': '5' }) },
  })
})

/** Localhost and organizers may see the health details. While the database is down, only localhost may. */
async function maySeeHealthDetails(request: ApiRequest): Promise<boolean> {
  if (requireRequestContext().loopback) return true
  return isOrganizer(await actorOfCookieHeader(request.headers.get('cookie')).catch(() => visitor))
}
