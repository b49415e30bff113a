import { EyeOff } from 'lucide'
import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

// The buttons that make shared or published notes a draft again.

type Props = { eventId: string; readersKey: string; action: FormAction }

export function StopSharingForm({ action, ...fields }: Props): ReactNode {
  return (
    <SingleButtonForm action={action} fields={fields} className="grid justify-items-start gap-3">
      <ConfirmButton
        variant="secondary"
        size="small"
        question={t('Stop sharing these notes?')}
        text={t(
          'The link stops working, and emails that still wait aren’t sent. If you share again, you can email the new link.',
        )}
        yes={t('Stop sharing')}
      >
        {t('Stop sharing')}
      </ConfirmButton>
    </SingleButtonForm>
  )
}

export function UnpublishForm({ action, ...fields }: Props): ReactNode {
  return (
    <SingleButtonForm action={action} fields={fields} className="grid justify-items-start gap-3">
      <UnpublishButton />
    </SingleButtonForm>
  )
}

export function UnpublishButton(): ReactNode {
  return (
    <ConfirmButton
      variant="secondary"
      question={t('Unpublish these notes?')}
      text={t('They become a draft again, and emails that still wait aren’t sent.')}
      yes={t('Unpublish')}
    >
      <Icon of={EyeOff} />
      {t('Unpublish')}
    </ConfirmButton>
  )
}
