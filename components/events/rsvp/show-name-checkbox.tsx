import type { ReactNode } from 'react'
import { Checkbox } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'

export function ShowNameCheckbox({ checked }: { checked: boolean }): ReactNode {
  return (
    <>
      {/* Browsers send nothing for an unchecked checkbox, so this field sends "off" instead. */}
      <input type="hidden" name="named" value="off" />
      <Checkbox
        name="named"
        label={t('Show my name on the event’s page')}
        hint={t('Otherwise only organizers and moderators see it.')}
        defaultChecked={checked}
      />
    </>
  )
}
