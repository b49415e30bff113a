'use client'

import { lazy, type ReactNode, Suspense, useSyncExternalStore } from 'react'
import { latestToast, subscribeToToasts } from './toasts.ts'

// The code that renders toasts is loaded when the first toast is shown.
const ToastArea = lazy(() => import('./toast-area.tsx'))
const noToast = () => null

/** Shows toasts. Use it once per page. */
export function Toaster(): ReactNode {
  const message = useSyncExternalStore(subscribeToToasts, latestToast, noToast)
  return message ? (
    <Suspense>
      <ToastArea message={message} />
    </Suspense>
  ) : null
}
