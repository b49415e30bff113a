import { hasMetricsToken, renderMetrics } from '#domains/health/prometheus-metrics'
import * as api from '#domains/site/api'
import { handle } from '#lib/http/handler/handle-json-route'
import { requireRequestContext } from '#lib/http/request-context'
import { fail } from '#lib/result'
import { t } from '#lib/translation/t'

/** Serves Prometheus metrics, but only to localhost or to a client that sends METRICS_TOKEN. */
export const GET = handle(api.readMetrics, async ({ request }) => {
  if (!requireRequestContext().loopback && !hasMetricsToken(request.headers.get('authorization')))
    return fail('unauthenticated', 'wrong-secret', t('Send the secret in METRICS_TOKEN as a bearer token.'))
  const { text, contentType } = await renderMetrics()
  return new Response(text, { headers: { 'content-type': contentType, 'cache-control': 'no-store' } })
})
