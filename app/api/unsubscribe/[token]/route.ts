import { regularSeatsWithEmail } from '#domains/events/rsvp/unsubscribe-regular'
import { showUnsubscribe, unsubscribeAtOnce } from '#domains/people/api'
import { unsubscribe } from '#domains/people/subscriptions/commands'
import { handle } from '#lib/http/handler/handle-json-route'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** One-click unsubscribe for email programs (RFC 8058): one request, without cookies or redirects. */
export const POST = handle(unsubscribeAtOnce, async ({ params }) => {
  const done = await unsubscribe(params.token, regularSeatsWithEmail)
  return done.ok ? ok({}) : done
})

/** A GET never unsubscribes, since link scanners send one too. It redirects to the page with the button. */
export const GET = handle(showUnsubscribe, async ({ params }) => {
  const headers = { location: paths.unsubscribe(params.token), 'cache-control': 'no-store' }
  return new Response(null, { status: 303, headers })
})
