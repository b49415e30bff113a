import { readAnnouncement, sendAnnouncement } from '#domains/events/invitations/api'
import { announceEvent } from '#domains/events/invitations/commands'
import { getAnnouncement } from '#domains/events/invitations/queries'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { handle } from '#lib/http/handler/handle-json-route'
import { runActionAs } from '#lib/http/run-server-action'
import { ok } from '#lib/result'

export const GET = handle(readAnnouncement, async ({ actor, params }) => {
  const found = await getAnnouncement(actor, params.eventId, readTopicTeaser)
  if (!found.ok) return found
  const { subject, text, html } = found.value.mail
  return ok({ ...found.value.announcement, email: { subject, text, html }, topics: found.value.topics })
})

export const POST = handle(sendAnnouncement, ({ actor, params, body }) =>
  runActionAs(actor, (organizer) => announceEvent(organizer, params.eventId, body)),
)
