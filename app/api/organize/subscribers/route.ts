import { changeSubscribers, listSubscribers } from '#domains/people/subscriptions/api'
import { removeSubscriber } from '#domains/people/subscriptions/commands'
import { getSubscribers } from '#domains/people/subscriptions/queries'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

export const GET = handle(listSubscribers, ({ actor, query }) => getSubscribers(actor, query))

export const POST = handle(changeSubscribers, ({ actor, body }) =>
  runActionAs(actor, (organizer) => removeSubscriber(organizer, body.id)),
)
