import type { ComponentProps, ReactNode } from 'react'
import { TextInput } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'

type Props = Pick<ComponentProps<typeof TextInput>, 'errors' | 'scope' | 'autoFocus'>

/** The field for the code of a sign-in or RSVP email. */
export function SignInCodeField(props: Props): ReactNode {
  return (
    <TextInput
      name="code"
      label={t('Code')}
      hint={t('Six digits')}
      inputMode="numeric"
      autoComplete="one-time-code"
      required
      className="font-mono"
      {...props}
    />
  )
}
