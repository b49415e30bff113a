import { useEffect } from 'react'
import { useDialog } from '#components/board/parts/dialog-context.ts'

/**
 * Shows the topic that a link has brought along, as soon as its reader can propose. Phones hide the form beside the topics, so
 * they get it in the dialog.
 */
export function useIdeaDialog(idea: string, proposing: boolean): void {
  const openDialog = useDialog()
  useEffect(() => {
    const here = new URL(location.href)
    const sideForm = document.querySelector<HTMLElement>('.side-propose')
    if (!idea || !proposing || !here.searchParams.has('idea') || sideForm?.offsetParent) return
    // Only once, also after a reload.
    here.searchParams.delete('idea')
    history.replaceState(null, '', here)
    openDialog({ kind: 'propose', idea })
  }, [idea, proposing, openDialog])
}
