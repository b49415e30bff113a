import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { brokenLinkPage } from '#app/guard'
import { InvitationCard } from '#components/events/rsvp/invitation-card.tsx'
import { RsvpHeader } from '#components/events/rsvp/rsvp-header.tsx'
import { Page, Section } from '#components/layout/page.tsx'
import { Markdown } from '#components/ui/markdown.tsx'
import { readerZone } from '#lib/auth/actor'
import { currentActor, currentDraft } from '#lib/auth/current'
import { getTopicsOf } from '#lib/board/queries'
import { getInvitation } from '#lib/events/announcements/invitation'
import { isPast, placeInWords } from '#lib/events/view'
import { markTokenPage } from '#lib/http/context'
import { statusOf } from '#lib/http/handler/problem'
import { resolveLinks } from '#lib/resources/mentions/queries'

export const metadata: Metadata = { title: 'Your invitation' }

/** Where “Save my seat” in an invitation leads. Mailed links never act on GET (rule 5). */
export default async function InvitationPage({
  params,
  searchParams,
}: PageProps<'/invitation/[token]'>): Promise<ReactNode> {
  markTokenPage()
  const { token } = await params
  const actor = await currentActor()
  const found = await getInvitation(actor, token)
  if (!found.ok) return brokenLinkPage({ lead: found.failure.message }, statusOf(found.failure))
  const { event } = found.value
  return (
    <Page width="narrow">
      <RsvpHeader
        kicker="You’re invited"
        event={event}
        past={isPast(event, new Date())}
        readerZone={readerZone(actor)}
        place={placeInWords(event)}
      />
      <InvitationCard
        token={token}
        invitation={found.value}
        board={await getTopicsOf(actor, event.id)}
        draft={await currentDraft('invitation', (await searchParams).draft)}
      />
      {event.summary ? (
        <Section title="About this event">
          <Markdown tree={await resolveLinks(actor, event.summaryTree, { source: `event:${event.id}` })} />
        </Section>
      ) : null}
    </Page>
  )
}
