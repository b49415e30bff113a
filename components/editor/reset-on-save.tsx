'use client'

import { Fragment, type ReactNode, useState } from 'react'

/**
 * Remounts its children after each save. `at` is a unique value that a save adds to the URL and that is removed later. The
 * key is the last `at` seen, so that the removal doesn't remount the form and lose its state.
 */
export function ResetOnSave({ at, children }: { at: string | string[] | undefined; children: ReactNode }): ReactNode {
  const [last, setLast] = useState(at)
  if (typeof at === 'string' && at !== last) setLast(at)
  return <Fragment key={String(last)}>{children}</Fragment>
}
