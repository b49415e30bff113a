'use client'

import { Fragment, type ReactNode, useState } from 'react'

/**
 * Remounts its children after each save, which puts a new `at` parameter into the URL. Using `at` directly as the `key`
 * wouldn't work: it is removed from the URL afterward, so the next refresh would remount the form and lose its state.
 */
export function ResetOnSave({ at, children }: { at: string | string[] | undefined; children: ReactNode }): ReactNode {
  const [last, setLast] = useState(at)
  if (typeof at === 'string' && at !== last) setLast(at)
  return <Fragment key={String(last)}>{children}</Fragment>
}
