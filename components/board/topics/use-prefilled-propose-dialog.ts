import { useEffect } from 'react'
import { useDialog } from '#components/board/parts/dialog-context.ts'

/** Opens with the `idea` from the URL once the viewer may propose, but only where the sidebar form is hidden. */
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
