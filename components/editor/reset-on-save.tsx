'use client'

import { Fragment, type ReactNode, useState } from 'react'

/**
 * Remounts its children for each new `at`, which a save puts into the URL. A plain `key` isn't enough: `at` is removed
 * from the URL afterward, so the next refresh would remount the form and lose its state.
 */
export function ResetOnSave({ at, children }: { at: string | string[] | undefined; children: ReactNode }): ReactNode {
  const [last, setLast] = useState(at)
  if (typeof at === 'string' && at !== last) setLast(at)
  return <Fragment key={String(last)}>{children}</Fragment>
}
