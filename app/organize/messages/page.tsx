import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { forbiddenPage } from '#app/organize/error-pages.tsx'
import { OrganizePage } from '#app/organize/organize-frame.tsx'
import { MessageList } from '#components/events/messages/message-list.tsx'
import { PageHeader } from '#components/layout/page.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { getMessages } from '#domains/events/messages/queries'
import { currentSite } from '#domains/site/cached-settings'
import { isOrganizer } from '#lib/auth/actor'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({
  title: t('Organize: messages to subscribers'),
  robots: { index: false },
})

export default async function SubscriberMessagesPage({
  searchParams,
}: PageProps<'/organize/messages'>): Promise<ReactNode> {
  const actor = await requireMember(paths.organizeMessages(null))
  if (!isOrganizer(actor)) return forbiddenPage(t('Only organizers can email subscribers.'))
  const [{ timeZone }, messages] = await Promise.all([currentSite(), getMessages(actor, null)])
  return (
    <OrganizePage active="subscribers">
      <SuccessNotice done={(await searchParams).done} />
      <PageHeader title={t('Messages to subscribers')} lead={t('For news that isn’t about one event.')} />
      <MessageList timeZone={timeZone} messages={messages} nextId={newId()} />
    </OrganizePage>
  )
}
