import { useEffect } from 'react'
import { useDialog } from '#components/board/parts/dialog-context.ts'

/**
 * Opens the dialog for proposing a topic, with the URL's `idea` as the title, once the viewer may propose. Does nothing
 * if the sidebar's topic form is visible.
 */
export function usePrefilledProposeDialog(idea: string, proposing: boolean): void {
  const openDialog = useDialog()
  useEffect(() => {
    const here = new URL(location.href)
    const sideForm = document.querySelector<HTMLElement>('.side-propose')
    if (!idea || !proposing || !here.searchParams.has('idea') || sideForm?.offsetParent) return
    // Remove the parameter, so that the dialog doesn't open again after a reload.
    here.searchParams.delete('idea')
    history.replaceState(null, '', here)
    openDialog({ kind: 'propose', idea })
  }, [idea, proposing, openDialog])
}
