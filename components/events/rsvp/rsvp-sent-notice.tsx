import type { ReactNode } from 'react'
import type { BoardState } from '#components/events/board-link.tsx'
import { HelpFindingEmail } from '#components/people/help-finding-email.tsx'
import { SignInCodeField } from '#components/people/sign-in-code-field.tsx'
import { Checkbox } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { eventTakesForm } from '#domains/events/rsvp/rules-plain-case'
import type { SentRsvpForm } from '#domains/events/rsvp/view-sent-form'
import type { EventPageView } from '#domains/events/view'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { CodeForm } from './code-form.tsx'
import { rsvpButtonLabel } from './extra-rsvp-fields.tsx'
import { TimeZoneField } from './time-zone-field.tsx'

export type RsvpCodeView = {
  /** Whether this browser can still enter the email's code. */
  state: 'open' | 'ended'
  /** Null if it was sent long ago. */
  form: SentRsvpForm | null
  /** Why the last code was refused, and what was sent with it. */
  draft: Draft | null
}

type Props = { event: EventPageView; board: BoardState; code: RsvpCodeView | null; mailbox: string | null }

/** Follows a visitor's RSVP form. Its words depend only on the event and that form, never on the address (rule 4). */
export function RsvpSentNotice({ event, board, code, mailbox }: Props): ReactNode {
  return (
    <div className="grid gap-4">
      {code?.state === 'open' ? (
        <CodeStep event={event} board={board} code={code} />
      ) : (
        <Notice title={t('Check your email.')}>
          {code
            ? t('The code no longer works. Open the link in the email and confirm.')
            : t('Open the link in the email and confirm.')}
        </Notice>
      )}
      <HelpFindingEmail mailbox={mailbox} email={code?.form?.email} again={paths.rsvpFormAsSent(event.slug)}>
        <p>{t('Already confirmed? You’re all set.')}</p>
      </HelpFindingEmail>
    </div>
  )
}

function CodeStep({ event, board, code }: Pick<Props, 'event' | 'board'> & { code: RsvpCodeView }): ReactNode {
  const expectsToConfirm = code.form !== null && eventTakesForm(event, board, code.form)

  return (
    <CodeForm action={paths.api.rsvpCode(event.slug)}>
      <input type="hidden" name="confirm" value="on" />
      <TimeZoneField />
      {/* A screen reader reads the legend when the field gets the focus. */}
      <fieldset className="grid min-w-0 gap-4">
        <legend className="mb-4">
          <strong>{t('Check your email.')}</strong> {whatTheCodeDoes(event, expectsToConfirm)}{' '}
          {t('That may also sign you in.')}
          {event.approves ? ` ${t('An organizer approves each RSVP.')}` : null}
        </legend>
        {/* Above the field, because the sixth digit sends the form. */}
        <Checkbox
          scope="rsvp"
          name="named"
          label={t('Show my name on the event’s page')}
          defaultChecked={code.draft?.values.named === 'on'}
        />
        <SignInCodeField scope="rsvp" errors={code.draft?.failure?.fields?.code} large autoFocus />
      </fieldset>
      <SubmitButton wide>{expectsToConfirm ? rsvpButtonLabel(event) : t('Continue')}</SubmitButton>
    </CodeForm>
  )
}

function whatTheCodeDoes(event: EventPageView, expectsToConfirm: boolean): string {
  if (!expectsToConfirm) return t('Enter the code, then confirm on the next page.')

  return event.approves ? t('Enter the code to ask for a seat.') : t('Enter the code to save your seat.')
}
