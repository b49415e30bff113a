'use client'

import { Fragment, type ReactNode, useState } from 'react'

/**
 * Remounts its children after each save. A save puts a new timestamp `at` into the URL, which is removed again later.
 * So the `key` is the last `at` seen. With `at` itself as the key, its removal would remount the form and lose state.
 */
export function ResetOnSave({ at, children }: { at: string | string[] | undefined; children: ReactNode }): ReactNode {
  const [last, setLast] = useState(at)
  if (typeof at === 'string' && at !== last) setLast(at)
  return <Fragment key={String(last)}>{children}</Fragment>
}
