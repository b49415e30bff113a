import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { FeedbackCard } from '#components/events/feedback-card.tsx'
import { BrokenLink } from '#components/layout/broken-link.tsx'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { currentActor, currentDraft } from '#lib/auth/current'
import { markTokenPage, setStatus } from '#lib/http/context'
import { getFeedbackLink } from '#lib/notes/feedback'
import { paths } from '#lib/paths'

export const metadata: Metadata = { title: 'Your feedback' }

/** Where the link in a thank-you email leads. Opening the page changes nothing, because email scanners open it too. */
export default async function FeedbackPage({
  params,
  searchParams,
}: PageProps<'/feedback/[token]'>): Promise<ReactNode> {
  markTokenPage()
  const { token } = await params
  const link = await getFeedbackLink(await currentActor(), token)
  if (!link) {
    setStatus(404)
    return (
      <BrokenLink lead="Feedback links work for 90 days after the event. If yours is newer, part of it may be missing.">
        <ButtonLink href={paths.events()}>See upcoming events</ButtonLink>
      </BrokenLink>
    )
  }
  const draft = await currentDraft('feedback-link', (await searchParams).draft)
  return (
    <Page width="narrow">
      <PageHeader kicker="Thank you for coming" title={link.title} />
      <FeedbackCard token={token} link={link} draft={draft} />
    </Page>
  )
}
