import type { ReactNode } from 'react'
import { TrapField } from '#components/layout/trap-field.tsx'
import { CheckYourEmailNotice } from '#components/people/check-your-email-notice.tsx'
import { OwnEmailField } from '#components/people/own-email-field.tsx'
import { draftFieldOf } from '#components/ui/draft-field.ts'
import { EmailOutageNotice } from '#components/ui/email-outage.tsx'
import { Checkbox, TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import type { Draft, SentForm } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const scope = 'notes-request'

type Props = {
  slug: string
  /** The signed-in member's email address, to prefill the field. */
  email: string | undefined
  membersOnly: boolean
  draft: Draft | null
  /** Whether the form was just submitted, and waits for its emailed link. */
  sent: boolean
  /** Whether a member just submitted it with their own address, which needs no link. */
  confirmed: boolean
  sentTo: SentForm | null
  /** The URL of the local mailbox; null in production. */
  mailbox: string | null
}

/** “Email me the notes”, for people who came without an RSVP. A plain form, which works without JavaScript. */
export function EmailMeTheNotesForm({
  slug,
  email,
  membersOnly,
  draft,
  sent,
  confirmed,
  sentTo,
  mailbox,
}: Props): ReactNode {
  if (confirmed && !draft)
    return (
      <div id="email-notes" className="max-w-[30rem]">
        <EmailOutageNotice className="mb-4" />
        <Notice tone="success" title={t('If the notes are published, you’ll get them by email.')} />
      </div>
    )

  const field = draftFieldOf(draft, scope)

  return (
    <div id="email-notes" className="max-w-[30rem]">
      <EmailOutageNotice className="mb-4" />
      {sent && !draft ? (
        <CheckYourEmailNotice mailbox={mailbox} sentTo={sentTo} again={paths.askForNotes(slug)}>
          {t('We sent you a link. Open it and confirm, and you’ll get the notes if they’re published.')}
        </CheckYourEmailNotice>
      ) : (
        <form
          method="post"
          action={paths.api.notesRequests(slug)}
          data-sends-email
          data-keeps-all-input
          className="grid gap-3"
        >
          <FormErrors failure={draft?.failure} scope={scope} />
          {membersOnly && email ? (
            <OwnEmailField email={email} />
          ) : (
            <TextInput
              {...field('email')}
              type="email"
              label={t('Your email address')}
              placeholder={t('you@example.org')}
              autoComplete="email"
              required
              defaultValue={draft?.values.email ?? email}
            />
          )}
          <Checkbox
            scope={scope}
            name="subscribe"
            label={t('Invite me to future events')}
            defaultChecked={draft?.values.subscribe === 'on'}
          />
          <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
            <SubmitButton>{t('Email me the notes')}</SubmitButton>
            <TextLink href={paths.privacy()} className="text-fine">
              {t('Privacy')}
            </TextLink>
          </div>
          <TrapField />
        </form>
      )}
    </div>
  )
}
