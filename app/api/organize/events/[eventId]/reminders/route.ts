import { changeReminders, listReminders } from '#lib/events/reminders/api'
import { setReminderEnabled } from '#lib/events/reminders/commands'
import { getRemindersByEventId } from '#lib/events/reminders/queries'
import { handle } from '#lib/http/handler/handle'
import { runActionAs } from '#lib/http/run-action'

/** The automatic emails to the guests of an event. */
export const GET = handle(listReminders, ({ actor, params }) => getRemindersByEventId(actor, params.eventId))

/** Switches one reminder on or off. */
export const POST = handle(changeReminders, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => setReminderEnabled(organizer, { id: params.eventId, ...body })),
)
