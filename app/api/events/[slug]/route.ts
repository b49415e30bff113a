import { readEvent } from '#domains/events/pages/api'
import { getEvent } from '#domains/events/pages/queries'
import { noSuchEvent } from '#domains/events/rules'
import { toPublicEvent } from '#domains/events/view'
import { handle } from '#lib/http/handler/handle-json-route'
import { ok } from '#lib/result'

export const GET = handle(readEvent, async ({ actor, params }) => {
  const event = await getEvent(actor, params.slug)
  return event ? ok(toPublicEvent(event)) : noSuchEvent()
})
