import { leaveBoard } from '#components/board/live/board-http-requests.ts'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { rememberCallLink, someoneElseSuffix } from '#components/events/remembered-call-link.ts'
import { deleteAllDeviceTexts } from '#components/ui/device-texts.ts'
import { askToDeleteDeviceTexts } from '#components/ui/device-texts-keeper.tsx'
import { deleteAllDrafts } from '#components/ui/form-draft-storage.ts'

/**
 * Returns a function that makes this browser forget its people, so that someone else can join from it.
 * `keepsCall` is for whoever came by a guest's link, unlike the next user of a shared browser.
 */
export function useLeaveBoard(place: string, { keepsCall }: { keepsCall: boolean }): () => Promise<void> {
  const { boardId, store } = useBoardLive()
  return async () => {
    if (!(await askToDeleteDeviceTexts())) return

    const outcome = await leaveBoard(boardId)
    if (!outcome.ok) return store.refuse(place, outcome.refusal)

    deleteAllDrafts()
    deleteAllDeviceTexts()
    const { seatCallPath } = store.get().viewer
    if (keepsCall && seatCallPath) rememberCallLink(boardId, seatCallPath + someoneElseSuffix)

    // Reload, so that no data of the previous guest stays on the page.
    location.reload()
  }
}
