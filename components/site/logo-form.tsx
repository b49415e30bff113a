'use client'

import type { ReactNode } from 'react'
import type { FormAction } from '#components/organize/form-state.ts'
import { PictureField } from '#components/organize/picture-field.tsx'
import { SingleButtonForm } from '#components/organize/single-button-form.tsx'
import { useForm } from '#components/organize/use-form.ts'
import { CollapsibleFields } from '#components/ui/collapsible-fields.tsx'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

const scope = 'logo'

type Props = { version: number | null; save: FormAction; remove: FormAction; open: boolean }

export function LogoForm({ version, save, remove, open }: Props): ReactNode {
  const { failure, submit } = useForm(save)
  const logoUrl = version === null ? null : paths.logo(version)
  const seen = String(version ?? 0)
  return (
    <CollapsibleFields
      title={t('Logo')}
      summary={logoUrl ? t('On pages, emails, and link previews') : t('None yet')}
      open={open || failure !== null}
    >
      <form action={submit} className="grid gap-6">
        <FormErrors failure={failure} scope={scope} />
        <input type="hidden" name="seen" value={seen} />
        <PictureField
          name="logo"
          scope={scope}
          label={logoUrl ? t('New picture') : t('Picture')}
          errors={failure?.fields?.logo}
          thumbnail={logoUrl}
          required
        />
        <div>
          <SubmitButton variant="secondary">{t('Use this logo')}</SubmitButton>
        </div>
      </form>
      {logoUrl ? (
        <SingleButtonForm action={remove} fields={{ seen }}>
          <ConfirmButton
            variant="quiet"
            question={t('Remove the logo?')}
            text={t('You can’t undo this. To bring it back, upload it again.')}
            yes={t('Remove logo')}
          >
            {t('Remove logo')}
          </ConfirmButton>
        </SingleButtonForm>
      ) : null}
    </CollapsibleFields>
  )
}
