import { useEffect } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { useDialog } from '#components/board/parts/dialog-context.ts'
import { castVote } from '#components/board/voting/use-voting.ts'
import { forgetSignInProgress, readSignInProgress } from './sign-in-progress.ts'

/** After a reload, opens the sign-in sheet again, with the vote that waited for it. */
export function useResumedSignIn(): void {
  const live = useBoardLive()
  const openDialog = useDialog()

  useEffect(() => {
    const { boardId, store } = live
    const { isOpen, voteFor } = readSignInProgress(boardId)
    if (!isOpen) return

    // The email's link, or a seat's, may have been opened in this browser meanwhile.
    const { me, viewer } = store.get()
    if (viewer.member || (!me && viewer.seat?.state === 'named')) return forgetSignInProgress(boardId)

    if (voteFor && !me) void castVote(live, voteFor)
    if (!store.get().joinFor) openDialog({ kind: 'sign-in' })
  }, [live, openDialog])
}
