import type { ReactNode } from 'react'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { SingleButtonForm } from '#components/ui/form/single-button-form.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { tRich } from '#components/ui/t-rich.ts'

/** `name` tells the buttons of a list apart for a screen reader. */
type Props = { action: FormAction; eventId: string; personId: string; name: string; isMain?: boolean }

export function ApproveForm({ action, eventId, personId, name, isMain }: Props): ReactNode {
  return (
    <SingleButtonForm action={action} fields={{ id: eventId, personId }}>
      <SubmitButton size="small" variant={isMain ? 'primary' : 'secondary'}>
        {tRich('Approve <hidden>{name}</hidden>', { name, hidden: <span className="sr-only" /> })}
      </SubmitButton>
    </SingleButtonForm>
  )
}
