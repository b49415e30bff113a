import type { ReactNode } from 'react'
import type { BoardState } from '#components/events/board-link.tsx'
import { TrapField } from '#components/layout/trap-field.tsx'
import { draftFieldOf } from '#components/ui/draft-field.ts'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { EventPageView } from '#domains/events/view'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { ExtraRsvpFields, rsvpButtonLabel } from './extra-rsvp-fields.tsx'
import { FillInNameFromBoard } from './fill-in-name-from-board.tsx'
import { TopicField } from './topic-field.tsx'
import { UnlessTopicOnBoard } from './unless-topic-on-board.tsx'

type Props = { event: EventPageView; board: BoardState; draft: Draft | null }

/** The RSVP form for visitors, who confirm by email. Works without JavaScript. */
export function RsvpForm({ event, board, draft }: Props): ReactNode {
  const field = draftFieldOf(draft, 'rsvp')

  return (
    <form
      method="post"
      action={paths.api.rsvps(event.slug)}
      data-sends-email
      data-keeps-all-input
      className="@container grid gap-4"
    >
      <FormErrors failure={draft?.failure} scope="rsvp" />
      <FillInNameFromBoard eventId={event.id} />
      <div className="grid items-start gap-4 @md:grid-cols-2">
        <TextInput {...field('name')} label={t('Your name')} autoComplete="name" required />
        <TextInput {...field('email')} type="email" label={t('Email')} autoComplete="email" required />
      </div>
      <ExtraRsvpFields event={event} draft={draft} />
      {board?.stage === 'closed' ? null : (
        <UnlessTopicOnBoard eventId={event.id}>
          <TopicField {...field('topic')} />
        </UnlessTopicOnBoard>
      )}
      <Checkbox
        scope="rsvp"
        name="subscribe"
        label={t('Invite me to future events too')}
        defaultChecked={draft?.values.subscribe === 'on'}
      />
      <div className="grid items-center gap-x-6 gap-y-3 @md:grid-cols-[auto_1fr]">
        <SubmitButton>{rsvpButtonLabel(event)}</SubmitButton>
        <p className="text-muted text-fine">
          {t('No password. We’ll email you a code and a link.')}
          {event.approves ? ` ${t('An organizer approves each RSVP.')}` : null}
        </p>
      </div>
      <TrapField />
    </form>
  )
}
