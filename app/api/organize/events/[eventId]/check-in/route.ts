import { checkInGuest, readDoor } from '#domains/events/check-in/api'
import { checkIn } from '#domains/events/check-in/commands'
import { getCheckInList } from '#domains/events/check-in/queries'
import { handle } from '#lib/http/handler/handle-json-route'

/** The guest list with check-ins, for organizers and the event's moderators. */
export const GET = handle(readDoor, ({ actor, params }) => getCheckInList(actor, params.eventId))

/** Checks in a guest. It has no rate limit, because hosts check in many guests in quick succession. */
export const POST = handle(checkInGuest, ({ actor, params, body }) => checkIn(actor, params.eventId, body))
