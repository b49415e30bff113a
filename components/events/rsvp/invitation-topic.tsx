import type { ReactNode } from 'react'
import { draftFieldOf } from '#components/ui/draft-field.ts'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { SentTopicView } from '#domains/board/queries-sent-topic'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { SentTopicNote } from './sent-topic-note.tsx'
import { TopicField } from './topic-field.tsx'

export type InvitationTopicView = {
  /** What this browser has just proposed. */
  sent: SentTopicView | null
  /** A text that was refused, with the reason. */
  draft: Draft | null
  /** Whether the board would take a topic from this browser, which hasn't just proposed one. */
  asks: boolean
  /** The id of the next topic, so that a form that is corrected while it is on its way adds no second one. */
  id: string
}

type Props = { token: string; topic: InvitationTopicView; awaitsApproval: boolean }

/** Asks an invited guest for a topic, or shows the one that they sent. Works without JavaScript. */
export function InvitationTopic({ token, topic: { sent, draft, asks, id }, awaitsApproval }: Props): ReactNode {
  if (!asks && !draft) return sent ? <SentTopicNote {...sent} awaitsApproval={awaitsApproval} /> : null

  return (
    <form method="post" action={paths.api.invitationTopic(token)} className="grid gap-4">
      <FormErrors failure={draft?.failure} scope="invited" />
      <input type="hidden" name="id" value={id} />
      <TopicField
        {...draftFieldOf(draft, 'invited')('topic')}
        button={asks ? <SubmitButton>{t('Propose')}</SubmitButton> : null}
      />
    </form>
  )
}
