import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import type { GuestState } from '#domains/events/rules-guest-state'
import { t } from '#lib/translation/t'

export function AwaitingApprovalNotice(): ReactNode {
  return <Notice title={t('We got your RSVP.')}>{t('An organizer still has to approve it. We’ll email you.')}</Notice>
}

export function RsvpRejectedNotice({ state }: { state: GuestState }): ReactNode {
  return (
    <Notice
      title={state === 'declined' ? t('An organizer declined your RSVP.') : t('An organizer canceled your RSVP.')}
    />
  )
}
