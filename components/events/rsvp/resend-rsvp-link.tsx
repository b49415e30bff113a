import type { ReactNode } from 'react'
import { TrapField } from '#components/layout/trap-field.tsx'
import { draftFieldOf } from '#components/ui/draft-field.ts'
import { TextInput } from '#components/ui/field.tsx'
import { FormErrors } from '#components/ui/form-errors.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import type { Draft } from '#lib/http/form-drafts'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = {
  slug: string
  draft: Draft | null
  /** Whether the browser remembers the guest, who then needn't type their address. */
  known: boolean
  open: boolean
}

/** A form that emails guests their RSVP link again. Works without JavaScript. */
export function ResendRsvpLink({ slug, draft, known, open }: Props): ReactNode {
  const scope = 'again'
  const field = draftFieldOf(draft, scope)

  return (
    <details className="fold mt-5" open={open || draft !== null}>
      <summary>{known ? t('Can’t find the email?') : t('Already have an RSVP?')}</summary>
      <form
        method="post"
        action={known ? paths.api.rememberedRsvpLink(slug) : paths.api.rsvpLink(slug)}
        data-sends-email
        className="mt-4 grid gap-4"
      >
        <p>{t('We’ll email you the link again, to join, or to change or cancel your RSVP.')}</p>
        <FormErrors failure={draft?.failure} scope={scope} />
        {known ? null : (
          <TextInput {...field('email')} type="email" label={t('The address you used')} autoComplete="email" required />
        )}
        <SubmitButton variant="secondary" wide>
          {t('Email me the link')}
        </SubmitButton>
        <TrapField />
      </form>
    </details>
  )
}
