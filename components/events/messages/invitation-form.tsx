'use client'

import { type ReactNode, type SyntheticEvent, useState } from 'react'
import { type FieldProps, TextArea, TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import { type FormAction, type FormValues, formValues } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { useHydrated } from '#components/ui/use-hydrated.ts'
import { t } from '#lib/translation/t'
import type { InvitationStage } from './invitation-stage.ts'
import { scheduleLabel } from './message-labels.ts'
import { AddTopicsButton } from './new-topics.tsx'
import { TestSentNotice } from './test-sent-notice.tsx'

const scope = 'invitation'

type Props = {
  /** The signed-in person's id, under which the unsaved draft is stored. */
  who: string
  values: FormValues
  stage: InvitationStage
  recipients: number
  /** The day on which it would go out, for each number of days before the event, from 1. */
  days: readonly string[]
  today: string
  /** Whether there are new topics, and if so, whether adding them is the main button. */
  adding: 'nothing' | 'main' | 'secondary'
  /** The notice about the daily limit, if there is one. */
  forecast: ReactNode
  action: FormAction
  /** The new topics. */
  children: ReactNode
}

/** Sends the invitation to subscribers, now or later, with a note. Its parts are rows of `.invitation-steps`. */
export function InvitationForm({
  who,
  values,
  stage,
  recipients,
  days,
  today,
  adding,
  forecast,
  action,
  children,
}: Props): ReactNode {
  const { state, failure, submit, field, typed, hasError } = useForm(action, {
    scope,
    defaults: (result) => (result.values.id ? result.values : values),
  })
  const [typedDays, setTypedDays] = useState<string>()
  // Without scripts, the button could name a day that the field no longer has.
  const namesDay = useHydrated() && stage !== 'held'
  const day = namesDay ? days[Number(typedDays ?? typed.inviteDays) - 1] : undefined
  // Not translated: a storage key.
  const draftName = `invitation ${values.id}`
  const sendingIsMain = adding !== 'main' && stage !== 'scheduled'
  const send = <SendButton {...{ stage, recipients }} isMain={sendingIsMain} />

  return (
    <form
      action={submit}
      onInput={({ currentTarget }) => setTypedDays(formValues(new FormData(currentTarget)).inviteDays)}
      onReset={() => setTypedDays(undefined)}
      className="contents"
    >
      {/* Enter presses a form's first button, and the only field that takes Enter is that of the days. */}
      <button type="submit" name="intent" value="schedule" tabIndex={-1} aria-hidden className="sr-only" />
      <div className="invitation-start grid gap-2">
        <UnsavedDraft who={who} name={draftName} answer={state} />
        <ErrorSummary failure={failure} scope={scope} />
        <input type="hidden" name="id" value={values.id} />
        <input type="hidden" name="savedDays" value={values.inviteDays} />
        <input type="hidden" name="topics" value={values.topics} />
        <TextArea {...field('note')} label={t('Personal note')} rows={2} optional />
        <div className="flex flex-wrap gap-2">
          <SubmitButton name="intent" value="save" variant="secondary" size="small">
            {t('Save and preview')}
          </SubmitButton>
          <SubmitButton name="intent" value="try" variant="secondary" size="small">
            {t('Send me a test')}
          </SubmitButton>
        </div>
        <TestSentNotice state={state} />
      </div>
      {children}
      {adding === 'nothing' ? null : <AddTopicsButton isMain={adding === 'main'} />}
      {forecast}
      <div className="invitation-buttons">
        {stage === 'scheduled' ? null : send}
        {stage === 'sent' ? null : (
          <Schedule
            field={field('inviteDays')}
            isMain={sendingIsMain}
            isOpen={hasError('inviteDays') || typed.inviteDays !== values.inviteDays}
            label={day ? scheduleLabel(day, today) : t('Save schedule')}
            title={stage === 'scheduled' || stage === 'held' ? t('Change the day') : t('Send it later')}
          />
        )}
        {stage === 'scheduled' && recipients > 0 ? (
          <details className="fold" onToggle={showIfOpened}>
            <summary>{t('Send it now')}</summary>
            <div className="mt-2">{send}</div>
          </details>
        ) : null}
      </div>
      <p className="fact -mt-1.5 text-muted">{t('People who already answered aren’t included.')}</p>
    </form>
  )
}

/** An open fold moves to a row of its own, which on a phone can be below the screen. */
function showIfOpened({ currentTarget: fold }: SyntheticEvent<HTMLDetailsElement>): void {
  if (fold.open) fold.scrollIntoView({ block: 'nearest' })
}

function SendButton({
  stage,
  recipients,
  isMain,
}: Pick<Props, 'stage' | 'recipients'> & { isMain: boolean }): ReactNode {
  if (recipients === 0) return null

  return (
    <SubmitButton
      name="intent"
      value={stage === 'sent' ? 'send-late' : 'send'}
      variant={isMain ? 'primary' : 'secondary'}
    >
      {t('Send to {count, plural, one {# subscriber} other {# subscribers}} now', { count: recipients })}
    </SubmitButton>
  )
}

type ScheduleProps = {
  field: Omit<FieldProps, 'label'>
  title: string
  label: string
  isOpen: boolean
  isMain: boolean
}

/** While it is open, CSS tones Send down, so that no one takes it for the way to save the day. */
function Schedule({ field, title, label, isOpen, isMain }: ScheduleProps): ReactNode {
  return (
    <details className="fold" open={isOpen} onToggle={showIfOpened}>
      <summary>{title}</summary>
      <div className="mt-2 grid justify-items-start gap-3">
        <TextInput {...field} inputMode="numeric" label={t('Days before the event')} optional />
        <SubmitButton name="intent" value="schedule" variant={isMain ? 'primary' : 'secondary'}>
          {label}
        </SubmitButton>
      </div>
    </details>
  )
}
