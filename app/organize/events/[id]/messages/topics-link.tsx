import type { ReactNode } from 'react'
import { acceptTopicsLabel, sendTopicsLabel } from '#components/events/messages/announcement-texts.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getTopicsToAccept } from '#lib/events/invitations/queries'
import { getTopicsMessage } from '#lib/events/messages/topics-message'
import { currentActor } from '#lib/http/current-request'
import { readTopicTeaser } from '#lib/notes/highlights/queries-teaser'
import { paths } from '#lib/paths'

/** Leads to sending an event's topics, or else to accepting new ones. */
export async function TopicsLink({ eventId }: { eventId: string }): Promise<ReactNode> {
  const actor = await currentActor()

  const offer = await getTopicsMessage(actor, eventId, readTopicTeaser)
  if (offer.ok)
    return <TextLink href={paths.organizeSendTopics(eventId)}>{sendTopicsLabel(offer.value.recipients)}</TextLink>

  const topics = await getTopicsToAccept(actor, eventId, readTopicTeaser)
  return (
    topics && <TextLink href={paths.organizeAnnounce(eventId)}>{acceptTopicsLabel(topics.newTitles.length)}</TextLink>
  )
}
