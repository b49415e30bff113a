import type { ReactNode } from 'react'
import { Checkbox, type FieldProps } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'

type Props = Omit<FieldProps, 'label'> & { defaultValue: string | undefined }

export function StartHereField({ defaultValue, ...field }: Props): ReactNode {
  return (
    <>
      {/* Browsers leave out an unchecked box, which would keep the saved mark. */}
      <input type="hidden" name={field.name} value="off" />
      <Checkbox
        {...field}
        defaultChecked={defaultValue === 'on'}
        label={t('Show under “Start here”')}
        hint={t('Up to three entries are shown first in the library.')}
      />
    </>
  )
}
