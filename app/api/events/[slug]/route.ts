import { readEvent } from '#lib/events/pages/api'
import { getEvent } from '#lib/events/pages/queries'
import { noSuchEvent } from '#lib/events/rules'
import { toPublicEvent } from '#lib/events/view'
import { handle } from '#lib/http/handler/handle-json-route'
import { ok } from '#lib/result'

export const GET = handle(readEvent, async ({ actor, params }) => {
  const event = await getEvent(actor, params.slug)
  return event ? ok(toPublicEvent(event)) : noSuchEvent()
})
