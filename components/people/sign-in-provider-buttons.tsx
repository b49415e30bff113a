import type { ReactNode } from 'react'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'
import { ReturnPathField } from './return-path-field.tsx'

type Props = {
  providers: readonly { id: string; name: string }[]
  /** The path to return to after signing in. */
  to?: string | undefined
}

export function SignInProviderButtons({ providers, to }: Props): ReactNode {
  if (providers.length === 0) return null
  return (
    <div className="mt-6 grid gap-3">
      {providers.map(({ id, name }) => (
        <form key={id} method="post" action={paths.api.signInWith(id)}>
          <ReturnPathField to={to} />
          <SubmitButton variant="secondary" wide>
            {t('Continue with {provider}', { provider: name })}
          </SubmitButton>
        </form>
      ))}
    </div>
  )
}
