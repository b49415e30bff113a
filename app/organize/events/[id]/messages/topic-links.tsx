import type { ReactNode } from 'react'
import { acceptTopicsLabel, sendTopicsLabel } from '#components/events/messages/announcement-texts.ts'
import { ButtonLink } from '#components/ui/button.tsx'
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
    <>
      {offer.ok ? (
        <ButtonLink href={paths.organizeSendTopics(eventId)} variant="secondary" size="small">
          {sendTopicsLabel(offer.value.recipients)}
        </ButtonLink>
      ) : null}
      {topics ? (
        <ButtonLink href={paths.organizeAnnounce(eventId)} variant="secondary" size="small">
          {acceptTopicsLabel(topics.newTitles.length)}
        </ButtonLink>
      ) : null}
    </>
  )
}
