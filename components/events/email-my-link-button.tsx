import type { ReactNode } from 'react'
import { TrapField } from '#components/layout/trap-field.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = {
  slug: string
  /** Null if the server knows it from a cookie. */
  email: string | null
  /** Whether the viewer has no session on a site for members only. The form would refuse them. */
  isOutsider: boolean
  variant: 'primary' | 'secondary' | 'quiet'
}

export function EmailMyLinkButton({ slug, email, isOutsider, variant }: Props): ReactNode {
  if (isOutsider)
    return (
      <ButtonLink href={paths.signIn(paths.event(slug))} variant={variant} plain wide>
        {t('Sign in to join')}
      </ButtonLink>
    )

  return (
    <form method="post" action={email ? paths.api.rsvpLink(slug) : paths.api.rememberedRsvpLink(slug)} data-sends-email>
      {email ? <input type="hidden" name="email" value={email} /> : null}
      <SubmitButton variant={variant} wide>
        {t('Email me my link')}
      </SubmitButton>
      <TrapField />
    </form>
  )
}
