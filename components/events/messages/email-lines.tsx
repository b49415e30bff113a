import { Mail, Send } from 'lucide'
import type { ReactNode } from 'react'
import { mailKindLabel } from '#components/organize/mail-kind-labels.ts'
import { ButtonLink } from '#components/ui/button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { AnnouncementState } from '#domains/events/invitations/queries'
import type { ListedMessage } from '#domains/events/messages/queries'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { acceptTopicsLabel, announcementStatusText, inviteMoreLabel } from './announcement-texts.ts'
import type { EmailLine } from './email-timeline.tsx'
import { invitationStageOf, isInvitationToWrite } from './invitation-stage.ts'
import { messageStateLabels } from './message-labels.ts'

type InvitationFacts = { event: { id: string; timeZone: string }; newTopics: number; now: Date }

export function invitationLineOf(announcement: AnnouncementState, facts: InvitationFacts): EmailLine {
  const { event, newTopics, now } = facts
  const href = paths.organizeAnnounce(event.id)
  const line = { key: 'invitation', icon: Send, title: <TextLink href={href}>{t('Invitation')}</TextLink> }
  const addTopics =
    newTopics > 0 ? <TextLink href={paths.organizeNewTopics(event.id)}>{acceptTopicsLabel(newTopics)}</TextLink> : null
  const text = (
    <>
      {invitationStageOf(announcement) === 'waiting' ? null : announcementStatusText(announcement, event.timeZone)}{' '}
      {addTopics}
    </>
  )

  // Without a day of its own, it comes first.
  if (announcement.state === 'closed') return { ...line, at: new Date(0), when: '', state: 'not-sent', text }
  if (announcement.state === 'sent') {
    const more = announcement.late > 0 ? smallButton(href, inviteMoreLabel(announcement.late), 'secondary') : null
    return { ...line, at: announcement.at, state: 'sent', text, control: more }
  }
  if (announcement.sendsAt) return { ...line, at: announcement.sendsAt, when: t('Scheduled'), state: 'coming', text }

  const write = isInvitationToWrite(announcement) ? smallButton(href, t('Write the invitation'), 'primary') : null
  return { ...line, at: now, when: t('Not sent yet'), state: write ? 'due' : 'coming', text, control: write }
}

function smallButton(href: string, label: string, variant: 'primary' | 'secondary'): ReactNode {
  return (
    <ButtonLink href={href} variant={variant} size="small">
      {label}
    </ButtonLink>
  )
}

export function messageLineOf({ id, subject, state, at, mailed }: ListedMessage, eventId: string): EmailLine {
  const count = mailed > 0 && t('{count, plural, one {# email} other {# emails}}', { count: mailed })

  return {
    key: id,
    at,
    ...(state === 'draft' && { when: t('Not sent yet') }),
    state: state === 'sent' ? 'sent' : 'coming',
    icon: Mail,
    title: (
      <TextLink href={paths.organizeMessage(eventId, id)}>
        <bdi>{subject}</bdi>
      </TextLink>
    ),
    text: [messageStateLabels()[state], count].filter(Boolean).join(' · '),
  }
}

/** Emails of one kind that were dropped, because the event was over or had changed when their turn came. */
export function outdatedLineOf({ kind, count }: { kind: string; count: number }): EmailLine {
  return {
    key: `outdated-${kind}`,
    at: null,
    when: t('Not sent'),
    state: 'not-sent',
    icon: Mail,
    title: mailKindLabel(kind),
    text: t('{count, plural, one {# email was} other {# emails were}} out of date before we could send.', { count }),
  }
}
