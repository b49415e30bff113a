'use client'

import { type ReactNode, useState } from 'react'
import { SendingForecastNotice } from '#components/mail/sending-forecast-notice.tsx'
import { Checkbox, Select, TextArea, TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import { type FormAction, type FormValues, formValues } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { UnsavedDraft } from '#components/ui/unsaved-draft.tsx'
import { type Audience, audiences } from '#domains/events/messages/rules'
import type { SendingForecast } from '#domains/mail/rules-daily-limit'
import { formatNumber } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { audienceLabels, scheduleLabel } from './message-labels.ts'
import { TestSentNotice } from './test-sent-notice.tsx'

const scope = 'message'

type Props = {
  /** The signed-in organizer's id, under which the unsaved draft is stored. */
  who: string
  action: FormAction
  values: FormValues
  counts: Record<Audience, number>
  /** The label of the audience `last`. Null if there was no last time. */
  lastTimeLabel: string | null
  /** Each tag in use, with the number of recipients who have it. */
  tags: readonly { tag: string; count: number }[]
  isNew: boolean
  /** Whether the message can be limited to in-person or online guests. */
  hasPools: boolean
  zone: string
  today: string
  /** How many people would get the message as it is saved. */
  recipients: number
  forecast: SendingForecast | null
}

/** The form for writing a message. It keeps its values after an error, and a draft in this tab until it is saved. */
export function MessageForm({
  who,
  action,
  values,
  counts,
  lastTimeLabel,
  tags,
  isNew,
  hasPools,
  zone,
  today,
  recipients,
  forecast,
}: Props): ReactNode {
  const { state, failure, submit, field, typed } = useForm(action, {
    scope,
    defaults: (result) => (result.values.id ? result.values : values),
  })
  const [live, setLive] = useState(typed)
  const date = live.date ?? ''
  // `recipients` is the number for the saved audience.
  const hasSavedAudience = [...audiences, 'tag', 'pool'].every((name) => (live[name] ?? '') === (values[name] ?? ''))
  const sendLabel = hasSavedAudience
    ? t('Send to {count, plural, one {# person} other {# people}} now', { count: recipients })
    : t('Send now')
  // Not translated: a storage key.
  const draftName = isNew ? `new message ${values.eventId}` : `message ${values.id}`
  const maySend = !isNew && (recipients > 0 || date !== '' || !hasSavedAudience)
  const labelOf = (audience: Audience) => (audience === 'last' ? lastTimeLabel : audienceLabels()[audience].label)
  return (
    <form
      action={submit}
      onInput={({ currentTarget }) => setLive(formValues(new FormData(currentTarget)))}
      onReset={() => setLive(typed)}
      className="grid max-w-[46rem] gap-6"
    >
      <UnsavedDraft who={who} name={draftName} answer={state} />
      <ErrorSummary failure={failure} scope={scope} />
      <input type="hidden" name="id" value={typed.id} readOnly />
      <input type="hidden" name="eventId" value={typed.eventId} readOnly />
      <input key={`revision-${typed.revision}`} type="hidden" name="revision" value={typed.revision} readOnly />
      <TextInput {...field('subject')} label={t('Subject')} required />
      <TextArea
        {...field('markdown')}
        label={t('Message')}
        hint={
          values.eventId
            ? t(
                'Markdown: **bold**, - for a list, [words](https://…) for a link. We add the event’s date and place below.',
              )
            : t('Markdown: **bold**, - for a list, [words](https://…) for a link.')
        }
        rows={12}
        required
      />
      {typed.theirs ? (
        <TextArea
          scope={scope}
          name="theirs"
          label={t('Their version')}
          hint={t('Copy what you want to keep into yours. Saving replaces theirs.')}
          value={typed.theirs}
          readOnly
          rows={8}
        />
      ) : null}
      <fieldset className="grid gap-3">
        <legend className="field-label mb-2">{t('Who gets it?')}</legend>
        {audiences
          .filter((each) => labelOf(each) && (values.eventId || each === 'subscribers'))
          .map((each) => (
            <Checkbox
              key={`${each} ${typed[each]}`}
              scope={scope}
              name={each}
              label={`${labelOf(each)} (${formatNumber(counts[each])})`}
              hint={audienceLabels()[each].hint}
              errors={failure?.fields?.[each]}
              defaultChecked={typed[each] === 'on'}
            />
          ))}
        {hasPools ? (
          <Select
            {...field('pool')}
            key={`pool-${typed.pool}`}
            label={t('Which guests?')}
            hint={t('For seats and the waitlist.')}
          >
            <option value="">{t('In person and online')}</option>
            <option value="in-person">{t('Only in person')}</option>
            <option value="online">{t('Only online')}</option>
          </Select>
        ) : null}
        {tags.length > 0 ? (
          <Select
            {...field('tag')}
            key={`tag-${typed.tag}`}
            label={t('People with a tag')}
            hint={t('Without those who unsubscribed from our emails.')}
            optional
          >
            <option value="">{t('Choose a tag')}</option>
            {tags.map(({ tag, count }) => (
              <option key={tag} value={tag}>
                {`${tag} (${formatNumber(count)})`}
              </option>
            ))}
          </Select>
        ) : null}
      </fieldset>
      <fieldset className="grid gap-3">
        <legend className="field-label mb-2">{t('Send it later? Leave both blank to send it now.')}</legend>
        <div className="grid grid-cols-2 items-start gap-4 sm:grid-cols-[10.5rem_8.75rem]">
          <TextInput {...field('date')} type="date" label={t('Date')} optional />
          <TextInput {...field('time')} type="time" label={t('Time')} optional hint={zone} />
        </div>
      </fieldset>
      <SendingForecastNotice forecast={forecast} />
      <TestSentNotice state={state} />
      <input type="hidden" name="buttonDate" value={date} />
      <input type="hidden" name="buttonHasCount" value={String(hasSavedAudience && !date)} />
      <div className="flex flex-wrap gap-3">
        <SubmitButton name="intent" value="save" variant={maySend ? 'secondary' : 'primary'}>
          {t('Save and preview')}
        </SubmitButton>
        <SubmitButton name="intent" value="try" variant="secondary">
          {t('Send me a test')}
        </SubmitButton>
        {maySend ? (
          <SubmitButton name="intent" value="send">
            {date ? scheduleLabel(date, today) : sendLabel}
          </SubmitButton>
        ) : isNew ? null : (
          <p className="self-center text-muted">{t('No one would get it yet.')}</p>
        )}
      </div>
    </form>
  )
}
