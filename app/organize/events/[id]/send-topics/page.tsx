import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { forbiddenPage, refusedPage } from '#app/organize/error-pages.tsx'
import { OrganizeEventLayout } from '#app/organize/organize-event-layout.tsx'
import { Section } from '#components/layout/page.tsx'
import { MailPreview } from '#components/mail/mail-preview.tsx'
import { SendingForecastNotice } from '#components/mail/sending-forecast-notice.tsx'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { getEventMailForecast } from '#domains/events/invitations/queries-forecast'
import { getTopicsMessage } from '#domains/events/messages/topics-message'
import { getEventWithGuestCounts } from '#domains/events/pages/queries'
import { mayEditEvents } from '#domains/events/policy'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { sendTopics } from './actions.ts'

export const generateMetadata = (): Metadata => ({ title: t('Organize: send the topics'), robots: { index: false } })

export default async function SendTopicsPage({
  params,
}: PageProps<'/organize/events/[id]/send-topics'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeSendTopics(id))
  const event = await getEventWithGuestCounts(actor, id)
  if (!event.ok) return refusedPage(event.failure)
  if (!mayEditEvents(actor)) return forbiddenPage(t('Only organizers can email guests.'))

  const offer = await getTopicsMessage(actor, id, readTopicTeaser)
  const forecast = offer.ok ? await getEventMailForecast(offer.value.event, offer.value.recipients) : null

  return (
    <OrganizeEventLayout event={event.value} activePage="messages">
      <Section title={t('Send the topics')}>
        {offer.ok ? (
          <>
            <SingleButtonForm
              action={sendTopics}
              fields={{ id, topics: offer.value.topics }}
              className="mb-6 grid justify-items-start gap-3"
            >
              <SendingForecastNotice forecast={forecast} />
              <SubmitButton>
                {t(
                  'Send these topics now to {count, plural, one {the one who hasn’t} other {the # who haven’t}} answered',
                  { count: offer.value.recipients },
                )}
              </SubmitButton>
              <p className="text-fine text-muted">
                {tRich('Reminders will list them too. To leave a topic out, first hide it on <link>the board</link>.', {
                  link: <TextLink href={paths.board(event.value.slug)} />,
                })}
              </p>
            </SingleButtonForm>
            <MailPreview mail={offer.value.mail} />
          </>
        ) : (
          <p className="text-muted">{offer.failure.message}</p>
        )}
      </Section>
    </OrganizeEventLayout>
  )
}
