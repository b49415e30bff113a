import { useEffect } from 'react'
import { startOverParameter } from '#lib/paths'
import { useDialog } from './dialog-context.ts'
import { useAfterHydration } from './use-after-hydration.ts'
import { useMayStartOver } from './use-may-start-over.ts'

/** Opens the dialog of Start over if the page's link asks for it. */
export function useStartOverLink(): void {
  const openDialog = useDialog()
  const mayStartOver = useMayStartOver()
  const isReady = useAfterHydration()

  useEffect(() => {
    const here = new URL(location.href)
    if (!isReady || !here.searchParams.has(startOverParameter)) return

    // Remove it, so that neither a reload nor the next rehearsal asks again.
    here.searchParams.delete(startOverParameter)
    history.replaceState(null, '', here)
    if (mayStartOver) openDialog({ kind: 'start-over' })
  }, [isReady, mayStartOver, openDialog])
}
