'use client'

import type { ReactNode } from 'react'
import { type PanelState, ToolbarPanel } from '#components/organize/toolbar-panel.tsx'
import { NewMemberHint } from '#components/people/new-member-hint.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Select, TextArea, TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { t } from '#lib/translation/t'

type AddGuestFormProps = {
  action: FormAction
  eventId: string
  /** Whether the event has separate seats in person and online. */
  separate: boolean
  maxPlusOnes: number
  panel: PanelState
}

export function AddGuestForm({ action, eventId, separate, maxPlusOnes, panel }: AddGuestFormProps): ReactNode {
  const { failure, submit, field, typed } = useForm(action, { scope: 'guest' })
  return (
    <ToolbarPanel {...panel} title={t('Add a guest')} isOpen={panel.isOpen || failure !== null}>
      <form action={submit} className="grid gap-4">
        <ErrorSummary failure={failure} scope="guest" />
        <input type="hidden" name="id" value={eventId} />
        <TextInput {...field('name')} label={t('Name')} autoComplete="off" required />
        <TextInput
          {...field('email')}
          type="email"
          label={t('Email')}
          hint={t('We’ll email them right away, with a link to cancel.')}
          autoComplete="off"
          required
        />
        <NewMemberHint />
        {maxPlusOnes > 0 ? (
          <TextInput {...field('plusOnes')} type="number" min={0} max={maxPlusOnes} label={t('Plus-ones')} optional />
        ) : null}
        {separate ? (
          <Select key={typed.mode} scope="guest" name="mode" label={t('Joins')} defaultValue={typed.mode}>
            <option value="in-person">{t('In person')}</option>
            <option value="online">{t('Online')}</option>
          </Select>
        ) : null}
        <div>
          <SubmitButton>{t('Add guest')}</SubmitButton>
        </div>
      </form>
    </ToolbarPanel>
  )
}

type RemoveGuestFormProps = {
  /** The signed-in person's id, under which the unsaved draft is stored. */
  who: string
  action: FormAction
  eventId: string
  guest: { id: string; email: string | null }
  /** Whether the RSVP awaits approval, so that it is declined rather than removed. */
  declines: boolean
  /** The URL of the guest list, for the link that closes this form. */
  back: string
}

export function RemoveGuestForm({ who, action, eventId, guest, declines, back }: RemoveGuestFormProps): ReactNode {
  const { state, failure, submit, field } = useForm(action, { scope: 'remove' })
  // Not translated: a storage key.
  const draftName = `remove ${eventId} ${guest.id}`
  return (
    <form action={submit} className="grid max-w-[36rem] gap-4">
      <UnsavedDraft who={who} name={draftName} answer={state} />
      <ErrorSummary failure={failure} scope="remove" />
      <input type="hidden" name="id" value={eventId} />
      <input type="hidden" name="personId" value={guest.id} />
      <p className="wrap-anywhere">
        {tRich('We’ll email {address}.', { address: <bdi>{guest.email}</bdi> })}
        {declines ? null : ` ${t('If they have a seat, it goes to the waitlist.')}`}
      </p>
      <TextArea {...field('reason')} label={t('Reason')} hint={t('It goes into the email.')} optional rows={3} />
      <div className="flex flex-wrap gap-3">
        <SubmitButton variant="danger">{declines ? t('Decline RSVP') : t('Remove guest')}</SubmitButton>
        <ButtonLink href={back} variant="secondary">
          {declines ? t('Cancel') : t('Keep guest')}
        </ButtonLink>
      </div>
    </form>
  )
}
