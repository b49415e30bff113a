'use client'

import type { ReactNode } from 'react'
import type { FormAction, FormValues } from '#components/organize/form-state.ts'
import { useForm } from '#components/organize/use-form.ts'
import { TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { formatCount } from '#lib/wording'

const scope = 'send'

type Props = { action: FormAction; values: FormValues; recipients: number; zone: string }

/** The form that sends a message, now or later. It sends the saved version, which the preview shows. */
export function SendMessageForm({ action, values, recipients, zone }: Props): ReactNode {
  const { failure, submit, field, typed } = useForm(action, { scope })
  const isStale = failure?.code === 'edited-meanwhile'
  return (
    <form action={submit} className="mt-5 grid max-w-[46rem] gap-4">
      <FormErrors
        failure={isStale ? { message: 'Someone else changed this message. Reload the page to see it.' } : failure}
        scope={scope}
      />
      {Object.entries(values).map(([name, value]) => (
        <input key={name} type="hidden" name={name} value={value} />
      ))}
      <details className="fold" open={Boolean(typed.date || typed.time)}>
        <summary>Send it later</summary>
        <div className="mt-3 grid grid-cols-2 items-start gap-4 sm:grid-cols-[10.5rem_8.75rem]">
          <TextInput {...field('date')} type="date" label="Date" optional />
          <TextInput {...field('time')} type="time" label="Time" optional hint={zone} />
        </div>
      </details>
      <div className="flex flex-wrap items-center gap-x-5 gap-y-2">
        <SubmitButton name="intent" value="send">
          Send to {formatCount(recipients, 'person', 'people')}
        </SubmitButton>
        <p className="text-fine text-muted">It goes as you see it above. Save any changes first.</p>
      </div>
    </form>
  )
}
