'use client'

import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { ErrorSummary } from '#components/ui/form/error-summary.tsx'
import type { FormAction } from '#components/ui/form/form-state.ts'
import { useForm } from '#components/ui/form/use-form.ts'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { t } from '#lib/translation/t'

const scope = 'unblock'

/** Blocked people whose data was erased have no page, so an organizer unblocks them by their address. */
export function ErasedBlocks({ count, unblock }: { count: number; unblock: FormAction }): ReactNode {
  const { failure, submit, field } = useForm(unblock, { scope })

  return (
    <Card as="section" className="mt-6 max-w-[32rem]">
      <h2 className="mb-3 text-lead">
        {t('{count, plural, one {# erased person is} other {# erased people are}} still blocked', { count })}
      </h2>
      <form action={submit} className="grid gap-5">
        <ErrorSummary failure={failure} scope={scope} />
        <TextInput
          {...field('email')}
          type="email"
          label={t('Email address to unblock')}
          hint={t('We can’t list erased addresses, but we recognize one that you type.')}
          autoComplete="off"
          required
        />
        <div>
          <SubmitButton variant="secondary">{t('Unblock')}</SubmitButton>
        </div>
      </form>
    </Card>
  )
}
