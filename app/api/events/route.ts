import { getEventsJson } from '#domains/events/lists/queries'
import { listEvents } from '#domains/events/pages/api'
import { handle } from '#lib/http/handler/handle-json-route'

/** Published events, latest first, or upcoming ones, soonest first. Organizers also get drafts. */
export const GET = handle(listEvents, async ({ actor, query: { upcoming, limit, cursor } }) => {
  const [startsAt = '', id = ''] = cursor?.split('_') ?? []
  const text = await getEventsJson(actor, { upcoming, limit, cursor: cursor ? { startsAt, id } : null })
  return new Response(text, { headers: { 'content-type': 'application/json', 'cache-control': 'no-store' } })
})
