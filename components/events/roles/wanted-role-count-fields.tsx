import type { ReactNode } from 'react'
import { type FieldProps, TextInput } from '#components/ui/field.tsx'
import { eventRoles, wantedFields } from '#domains/events/roles/rules'
import { roleNames } from '#domains/events/roles/view'
import { t } from '#lib/translation/t'

/** Fields for how many people an event or a series needs in each role. */
export function WantedRoleCountFields({
  field,
}: {
  field: (name: string) => Pick<FieldProps, 'scope' | 'name' | 'errors'> & { defaultValue: string | undefined }
}): ReactNode {
  return (
    <fieldset aria-describedby="roles-hint">
      <legend className="field-label">{t('People you need')}</legend>
      <p id="roles-hint" className="field-hint">
        {t('Members can claim these roles on the event’s page. Moderators need your approval.')}
      </p>
      <div className="mt-3 grid grid-cols-2 items-start gap-x-4 gap-y-4">
        {eventRoles.map((role) => (
          <TextInput
            key={role}
            {...field(wantedFields[role])}
            label={roleNames()[role].many}
            inputMode="numeric"
            autoComplete="off"
          />
        ))}
      </div>
    </fieldset>
  )
}
