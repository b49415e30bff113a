'use client'

import { type ReactNode, useEffect, useState } from 'react'
import { deleteSubmittedDraft } from './form-draft-storage.ts'
import { Notice } from './notice.tsx'
import { showToast } from './toasts.ts'
import { useHydrated } from './use-hydrated.ts'

/**
 * Shows an action's success message: as a notice on a newly loaded page, or as a toast on an open page, where a notice
 * would shift the layout. Give it a new `key` for each action, or a repeated message won't show.
 */
export function FlashMessage({ title, className }: { title: string; className?: string }): ReactNode {
  const open = useHydrated()
  const [asToast] = useState(open)
  useEffect(() => {
    if (!asToast) return
    showToast(title)
    deleteSubmittedDraft()
    removeResultFromUrl()
  }, [asToast, title])
  return asToast ? null : <Notice tone="success" title={title} {...(className && { className })} />
}

/** Removes the `done` and `at` parameters from the URL, so that a reload does not show the success message again. */
function removeResultFromUrl(): void {
  const url = new URL(window.location.href)
  if (!url.searchParams.has('done')) return
  url.searchParams.delete('done')
  url.searchParams.delete('at')
  window.history.replaceState(null, '', url)
}
