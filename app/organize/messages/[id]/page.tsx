import type { Metadata } from 'next'
import type { ReactNode } from 'react'
import { requireMember } from '#app/_shared/guard'
import { refusedPage } from '#app/organize/error-pages.tsx'
import { deleteDraft, stop, stopWaiting, write } from '#app/organize/message-actions'
import { OrganizePage } from '#app/organize/organize-frame.tsx'
import { HeldAfterRestoreNotice } from '#components/events/messages/held-after-restore.tsx'
import { MessageEditor } from '#components/events/messages/message-editor.tsx'
import { PageHeader } from '#components/layout/page.tsx'
import { SuccessNotice } from '#components/organize/success-notice.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { getMessage } from '#domains/events/messages/queries'
import { getStillHeldItems } from '#domains/events/messages/queries-held'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { currentSite } from '#domains/site/cached-settings'
import { isMembersOnly } from '#domains/site/view'
import { paths } from '#lib/paths'
import { pageNumber } from '#lib/text/schemas'
import { t } from '#lib/translation/t'

export const generateMetadata = (): Metadata => ({
  title: t('Organize: message to subscribers'),
  robots: { index: false },
})

export default async function SubscriberMessagePage({
  params,
  searchParams,
}: PageProps<'/organize/messages/[id]'>): Promise<ReactNode> {
  const { id } = await params
  const actor = await requireMember(paths.organizeMessage(null, id))
  const { done, at, page } = await searchParams
  const found = await getMessage(actor, { eventId: null, id, page: pageNumber.parse(page) }, readTopicTeaser)
  if (!found.ok) return refusedPage(found.failure)

  const held = await getStillHeldItems(actor)
  return (
    <OrganizePage active="subscribers" className="group/organize">
      <SuccessNotice done={done} />
      <PageHeader
        title={t('Message to subscribers')}
        actions={
          <ButtonLink href={paths.organizeMessages(null)} variant="secondary" size="small">
            {t('All messages')}
          </ButtonLink>
        }
      />
      <HeldAfterRestoreNotice items={held.filter((item) => item.id === id)} />
      <MessageEditor
        key={String(at)}
        id={id}
        message={found.value}
        who={actor.id}
        membersOnly={isMembersOnly(await currentSite())}
        write={write}
        stop={stop}
        deleteDraft={deleteDraft}
        stopWaiting={stopWaiting}
      />
    </OrganizePage>
  )
}
