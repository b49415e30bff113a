'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { ErrorView } from '#components/layout/error-view.tsx'
import { startFormRecovery, storeFailedForm, type TypedField } from '#components/layout/restore-failed-form.ts'
import { Button } from '#components/ui/button.tsx'
import { t } from '#lib/translation/t'

// Start the code that restores typed text after a failed submit. It starts here because every page loads this file.
startFormRecovery()

type Props = { error: Error & { digest?: string } }

export default function ErrorPage({ error }: Props): ReactNode {
  const [typed, setTyped] = useState<TypedField[]>([])
  useEffect(() => setTyped(storeFailedForm()), [])

  // A page that was opened before a site upgrade works only after a reload. That also restores the typed text.
  return (
    <ErrorView
      code={error.digest}
      typed={typed}
      action={<Button onClick={() => location.reload()}>{t('Try again')}</Button>}
    />
  )
}
