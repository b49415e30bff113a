'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { ErrorView } from '#components/layout/error-view.tsx'
import { startFormRecovery, storeFailedForm, type TypedField } from '#components/layout/form-recovery.ts'
import { Button } from '#components/ui/button.tsx'

// Every page loads this file, so it records submitted forms here. If one causes an error, its text can be restored.
startFormRecovery()

export default function ErrorPage({
  error,
  reset,
}: {
  error: Error & { digest?: string }
  reset: () => void
}): ReactNode {
  const [typed, setTyped] = useState<TypedField[]>([])
  useEffect(() => setTyped(storeFailedForm()), [])
  // After an upgrade, an old form needs a reload of its page. The text is restored there.
  const retry = typed.length > 0 ? () => location.reload() : reset
  return <ErrorView code={error.digest} typed={typed} action={<Button onClick={retry}>Try again</Button>} />
}
