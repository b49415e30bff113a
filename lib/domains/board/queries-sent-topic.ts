import { rsvpTopicId } from '#domains/events/seats-and-waitlist/queries-topic-id'
import { db } from '#lib/db/client'
import type { SentTopic } from '#lib/http/sent-topic'

/** A topic that isn't on the board is kept with the RSVP, until the board takes it. */
export type SentTopicView = { title: string; isOnBoard: boolean }

/** Where the topic is that a browser has just sent for this guest. Null once it is removed, hidden or merged. */
export async function getSentTopic(
  { event, email }: { event: { id: string }; email: string },
  sent: SentTopic | null,
): Promise<SentTopicView | null> {
  const rsvp = sent && (await db().rsvp.findFirst({ where: { eventId: event.id, person: { email } } }))
  if (!rsvp) return null

  const { id, title } = sent
  if (rsvp.heldTopics.includes(title)) return { title, isOnBoard: false }

  const ids = [id, rsvpTopicId(event.id, rsvp.personId, title)]
  const shown = await db().topic.count({
    where: { boardId: event.id, id: { in: ids }, status: { notIn: ['removed', 'merged'] }, hidden: false },
  })
  return shown > 0 ? { title, isOnBoard: true } : null
}
