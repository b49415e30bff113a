import { tabStorage } from '#components/ui/browser-storage.ts'
import type { Id } from '#domains/board/model/state'
import { codeOfFragment } from '#lib/text/room-link'

// Not translated: a key.
const keyOf = (boardId: Id) => `room code ${boardId}`

/** The code of the room's link that this tab opened. The tab keeps it, since signing in may lead to another page first. */
export function readRoomCode(boardId: Id): string | undefined {
  const code = codeOfFragment(globalThis.location?.hash ?? '')
  try {
    if (code) tabStorage()?.setItem(keyOf(boardId), code)
  } catch {
    // The storage is full, and the address still has the code.
  }
  return code ?? tabStorage()?.getItem(keyOf(boardId)) ?? undefined
}

/** Also takes it out of the address, which people show on shared screens. */
export function forgetRoomCode(boardId: Id): void {
  tabStorage()?.removeItem(keyOf(boardId))
  if (codeOfFragment(location.hash)) history.replaceState(null, '', location.pathname + location.search)
}
