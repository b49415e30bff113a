import type { ComponentProps, ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { TextInput } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'
import { SendAtLastDigit } from './send-at-last-digit.tsx'

type Props = Pick<ComponentProps<typeof TextInput>, 'errors' | 'scope' | 'autoFocus'> & { large?: boolean }

/** The field for the code of a sign-in or RSVP email. Its last digit sends the form. */
export function SignInCodeField({ large = false, ...props }: Props): ReactNode {
  return (
    <SendAtLastDigit>
      <TextInput
        name="code"
        label={t('Code')}
        hint={t('Six digits')}
        inputMode="numeric"
        autoComplete="one-time-code"
        data-emailed-code
        required
        className={cx('font-mono', large && 'text-center text-title tracking-[0.3em]')}
        {...props}
      />
    </SendAtLastDigit>
  )
}
