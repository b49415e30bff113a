import type { BoardCommand } from '#domains/board/model/schema'
import type { BoardStore } from './store.ts'

export type JoinRequest = ReturnType<typeof createJoinRequest>

/** Lets one command wait while a dialog asks the viewer to join. */
export function createJoinRequest(store: BoardStore) {
  let answer: ((hasJoined: boolean) => void) | null = null

  return {
    /** Opens the dialog that asks for a name. Resolves to whether the viewer has joined. */
    ask(command: BoardCommand): Promise<boolean> {
      answer?.(false)
      store.setJoinFor(command)
      return new Promise((resolve) => {
        answer = resolve
      })
    },
    end(hasJoined: boolean): void {
      store.setJoinFor(null)
      answer?.(hasJoined)
      answer = null
    },
  }
}
