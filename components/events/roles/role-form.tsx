'use client'

import { type ReactNode, useActionState } from 'react'
import { Select, TextInput } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { eventRoles } from '#lib/events/roles/rules'
import { roleNames } from '#lib/events/roles/view'
import { type FormAction, untouched } from '../../desk/form-state.ts'

/** Gives someone a role at an event. */
export function RoleForm({ action, eventId }: { action: FormAction; eventId: string }): ReactNode {
  const [{ failure, values }, submit] = useActionState(action, untouched)
  const messages = failure ? (failure.fields?.email ?? [failure.message]) : undefined
  return (
    <form action={submit} className="grid gap-4">
      <input type="hidden" name="id" value={eventId} />
      <div className="grid items-start gap-4 sm:grid-cols-[minmax(0,1fr)_11rem]">
        <TextInput
          scope="role"
          name="email"
          type="email"
          label="Add by email"
          hint="New here? Add them under Guests first, unless they’ll moderate."
          autoComplete="off"
          required
          defaultValue={values.email}
          errors={messages}
        />
        {/* React resets a select after an action. The new key makes it use the new default value. */}
        <Select key={values.role} scope="role" name="role" label="Role" defaultValue={values.role}>
          {eventRoles.map((role) => (
            <option key={role} value={role}>
              {roleNames[role].one}
            </option>
          ))}
        </Select>
      </div>
      <div>
        <SubmitButton variant="secondary">Add person</SubmitButton>
      </div>
    </form>
  )
}
