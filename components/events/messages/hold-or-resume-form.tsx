'use client'

import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { useJustChanged } from '#components/ui/use-just-changed.ts'
import { t } from '#lib/translation/t'

type Props = { eventId: string; isHeld: boolean; action: FormAction }

/** Holds a scheduled invitation, or resumes it. Each button takes the other's place, so it ignores a second press. */
export function HoldOrResumeForm({ eventId, isHeld, action }: Props): ReactNode {
  const hasJustChanged = useJustChanged(isHeld)

  return (
    <SingleButtonForm action={action} fields={{ id: eventId, intent: isHeld ? 'resume' : 'hold' }}>
      <SubmitButton
        variant="secondary"
        size="small"
        aria-disabled={hasJustChanged}
        onClick={(event) => hasJustChanged && event.preventDefault()}
      >
        {isHeld ? t('Resume the schedule') : t('Hold the invitation')}
      </SubmitButton>
      {isHeld ? (
        <p className="mt-2 text-fine text-muted">{t('If its day has passed, it goes out within minutes.')}</p>
      ) : null}
    </SingleButtonForm>
  )
}
