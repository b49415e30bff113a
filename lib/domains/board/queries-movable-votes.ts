import { guestIdFromCookie } from '#domains/board/context/guest-cookie'
import { countMovableVotes } from '#domains/board/decide/move-votes'
import { readBoard } from '#domains/board/store/read'
import type { RsvpLinkView } from '#domains/events/pages/queries'
import { findPersonByEmail } from '#domains/people/person/store'
import { db } from '#lib/db/client'

/** `areNamed`: the board shows who voted for what. */
export type MovableVotes = { count: number; areNamed: boolean }

/** The votes that Confirm offers to move. Null in the guest's own browser, where the board merges the whole guest. */
export async function getMovableVotes(link: RsvpLinkView, cookies: string | null): Promise<MovableVotes | null> {
  const { guestId, event, email } = link
  if (!guestId || guestId === guestIdFromCookie(cookies, event.id)) return null

  const board = (await readBoard(db(), event.id))?.board
  if (!board) return null

  const person = await findPersonByEmail(db(), email)
  const count = countMovableVotes(board, guestId, person?.id ?? null)
  return count > 0 ? { count, areNamed: board.settings.votesNamed && !board.settings.chathamHouse } : null
}
