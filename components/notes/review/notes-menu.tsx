import { ArrowUpRight, BookOpen, Mail, Megaphone } from 'lucide'
import type { ReactNode } from 'react'
import { noEmailText, plannedEmailsText } from '#components/notes/notes-recipients-text.ts'
import { MoreMenu, MoreMenuLink } from '#components/organize/more-menu.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Icon } from '#components/ui/icon.tsx'
import type { NotesEmails } from '#domains/events/notes-recipients/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import type { ReviewedNotes } from './readers-form.tsx'
import { UnpublishButton } from './take-back.tsx'

type Props = {
  reviewed: ReviewedNotes
  readersKey: string
  url: string
  isPublished: boolean
  hasRecap: boolean
  emails: NotesEmails
  isOver: boolean
  membersOnly: boolean
  actions: Record<'publish' | 'unpublish', FormAction>
}

/** The rare actions on shared or published notes. */
export function NotesMenu(props: Props): ReactNode {
  const { reviewed, readersKey, url, isPublished, hasRecap, actions } = props

  return (
    <SingleButtonForm
      key={String(isPublished)}
      action={isPublished ? actions.unpublish : actions.publish}
      fields={isPublished ? { eventId: reviewed.eventId, readersKey } : { ...reviewed, intent: 'publish' }}
      className="contents"
    >
      <MoreMenu subject={t('Notes')}>
        <MoreMenuLink href={url} plain icon={ArrowUpRight}>
          {isPublished ? t('View published notes') : t('View shared notes')}
        </MoreMenuLink>
        <MoreMenuLink href={paths.organizeThankYou(reviewed.eventId)} icon={Mail}>
          {t('Read the thank-you')}
        </MoreMenuLink>
        {hasRecap ? (
          <MoreMenuLink href={paths.organizeRecap(reviewed.eventId)} plain icon={Megaphone}>
            {t('Post a recap on LinkedIn')}
          </MoreMenuLink>
        ) : null}
        {isPublished ? <UnpublishButton /> : <PublishButton {...props} />}
      </MoreMenu>
    </SingleButtonForm>
  )
}

function PublishButton({ emails, isOver, membersOnly }: Props): ReactNode {
  const readers = membersOnly
    ? t('All members can then read them and see their photos.')
    : t('Everyone on the web can then read them and see their photos.')

  return (
    <ConfirmButton
      variant="secondary"
      isDestructive={false}
      question={t('Publish these notes?')}
      text={`${readers} ${plannedEmailsText(emails, { isPublished: true, isOver }) ?? noEmailText()}`}
      yes={t('Publish')}
    >
      <Icon of={BookOpen} />
      {t('Publish')}
    </ConfirmButton>
  )
}
