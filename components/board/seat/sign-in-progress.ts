import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import type { Id } from '#domains/board/model/state'

// A phone may reload the board while its owner reads the code in the mail app. So the tab stores how far they got.

export type SignInProgress = {
  /** Whether the sheet is open. */
  isOpen?: boolean
  /** The topic whose Vote button opened the sheet. A new topic is not stored here, since its form keeps a draft. */
  voteFor?: Id | null
  email?: string
  /** The sign-in request whose code was emailed. */
  request?: Id | null
}

// Not translated: a key.
const keyOf = (boardId: Id) => draftKey('', `sign-in ${boardId}`)

export function readSignInProgress(boardId: Id): SignInProgress {
  return JSON.parse(readTabDraft(keyOf(boardId)) ?? '{}')
}

export function updateSignInProgress(boardId: Id, change: SignInProgress): void {
  storeTabDraft(keyOf(boardId), JSON.stringify({ ...readSignInProgress(boardId), ...change }))
}

export function forgetSignInProgress(boardId: Id): void {
  storeTabDraft(keyOf(boardId), '')
}
