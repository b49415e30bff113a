'use client'

import { type ReactNode, useActionState } from 'react'
import { Checkbox, Select, TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { formatLabels, kindLabel, webhookFormats, webhookKinds } from '#lib/site/webhooks/view'
import { type FormAction, untouched } from '../desk/form-state.ts'

/** Adds a webhook. */
export function WebhookForm({ action }: { action: FormAction }): ReactNode {
  const [{ failure, values }, submit] = useActionState(action, untouched)
  return (
    <form action={submit} className="grid max-w-[36rem] gap-5">
      <FormErrors failure={failure} scope="webhook" />
      <TextInput
        scope="webhook"
        name="url"
        type="url"
        label="New webhook"
        hint="The address that your chat or program gave you for incoming webhooks."
        placeholder="https://"
        autoComplete="off"
        required
        defaultValue={values.url}
        errors={failure?.fields?.url}
      />
      <Select
        key={values.format}
        scope="webhook"
        name="format"
        label="Format"
        defaultValue={values.format}
        errors={failure?.fields?.format}
      >
        {webhookFormats.map((format) => (
          <option key={format} value={format}>
            {formatLabels[format]}
          </option>
        ))}
      </Select>
      <fieldset className="grid gap-2">
        <legend className="field-label mb-2">What to send</legend>
        {webhookKinds.map((kind) => (
          <Checkbox
            key={kind}
            scope="webhook"
            name={kind}
            label={kindLabel(kind)}
            defaultChecked={failure ? values[kind] !== undefined : kind !== 'rsvp.changed'}
          />
        ))}
        {failure?.fields?.kinds ? <p className="field-error">{failure.fields.kinds.join(' ')}</p> : null}
      </fieldset>
      <div>
        <SubmitButton variant="secondary">Add webhook</SubmitButton>
      </div>
    </form>
  )
}
