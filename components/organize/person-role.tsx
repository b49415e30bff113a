import type { ReactNode } from 'react'
import { ConfirmButton } from '#components/ui/confirm-button.tsx'
import type { ManagedPerson } from '#lib/people/view-people-list'
import type { FormAction } from './form-state.ts'
import { SingleButtonForm } from './single-button-form.tsx'

type Props = {
  person: ManagedPerson
  /** The id of the signed-in organizer. */
  self: string
  /** Whether this person is the only organizer. */
  only: boolean
  changeRole: FormAction
}

export function PersonRoleForm({ person: { id, name, email, role }, self, only, changeRole }: Props): ReactNode {
  if (only) return <p className="text-muted">They’re the only organizer. Make someone else an organizer first.</p>
  const next = role === 'organizer' ? 'member' : 'organizer'
  const who = name || email
  const { label, ...words } =
    next === 'organizer'
      ? {
          label: 'Make organizer',
          question: `Make ${who} an organizer?`,
          text: 'Organizers see everyone’s email address, and they can change everything on this site.',
          yes: 'Make organizer',
        }
      : id === self
        ? {
            label: 'Step down',
            question: 'Step down as an organizer?',
            text: 'You lose access to Organize right away. Only another organizer can give it back.',
            yes: 'Step down',
          }
        : {
            label: 'Make member',
            question: `Make ${who} a member?`,
            text: 'They lose access to Organize right away. You can make them an organizer again.',
            yes: 'Make member',
          }
  return (
    <SingleButtonForm
      action={changeRole}
      fields={{ personId: id, role: next }}
      className="grid max-w-[28rem] justify-items-start gap-2"
    >
      <ConfirmButton variant="secondary" {...words}>
        {label}
      </ConfirmButton>
    </SingleButtonForm>
  )
}
