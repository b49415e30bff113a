import type { ReactNode } from 'react'
import { acceptTopicsLabel, sendTopicsLabel } from '#components/events/messages/announcement-texts.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getTopicsToAccept } from '#domains/events/invitations/queries'
import { getTopicsMessageOffer } from '#domains/events/messages/topics-message'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { currentActor } from '#lib/http/current-request'
import { paths } from '#lib/paths'

/** Links to sending an event's topics, and to accepting new ones, while each is possible. */
export async function TopicLinks({ eventId }: { eventId: string }): Promise<ReactNode> {
  const actor = await currentActor()
  const [offer, topics] = await Promise.all([
    getTopicsMessageOffer(actor, eventId, readTopicTeaser),
    getTopicsToAccept(actor, eventId, readTopicTeaser),
  ])

  return (
    <div className="mt-3 grid justify-items-start gap-3 empty:hidden">
      {offer.ok ? (
        <TextLink href={paths.organizeSendTopics(eventId)}>{sendTopicsLabel(offer.value.recipients)}</TextLink>
      ) : null}
      {topics ? (
        <TextLink href={paths.organizeAnnounce(eventId)}>{acceptTopicsLabel(topics.newTitles.length)}</TextLink>
      ) : null}
    </div>
  )
}
