import { changeEventGuests, listEventGuests } from '#domains/events/edit/api'
import { getGuestList } from '#domains/events/edit/queries'
import { addGuest, approveGuest, removeGuest, seatGuest } from '#domains/events/guests/commands'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'

/** The guest list. Organizers get it with email addresses, the event's moderators without. */
export const GET = handle(listEventGuests, ({ actor, params }) => getGuestList(actor, params.eventId))

export const POST = handle(changeEventGuests, ({ actor, params: { eventId }, body }) =>
  runActionAs(actor, (organizer) =>
    body.action === 'add'
      ? addGuest(organizer, eventId, body)
      : body.action === 'approve'
        ? approveGuest(organizer, eventId, body.personId)
        : body.action === 'seat'
          ? seatGuest(organizer, eventId, body.personId)
          : removeGuest(organizer, eventId, body.personId, body.reason),
  ),
)
