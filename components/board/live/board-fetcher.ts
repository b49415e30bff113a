import type { BoardPage } from '#domains/board/queries'
import type { BoardServer } from './board-api-client.ts'
import type { BoardStore } from './store.ts'

/** Reads the board into the store with a request, for what the stream can't deliver. */
export function createBoardFetcher(
  server: Pick<BoardServer, 'read'>,
  store: BoardStore,
  onFetched: (version: number) => void,
) {
  let hasFetched = false

  function applyBoard({
    me,
    kind: _kind,
    present,
    inRoom = store.get().inRoom,
    here,
    onCall,
    absent,
    now: _now,
    going: _going,
    checkedIn: _checkedIn,
    joinCode: _code,
    ...view
  }: BoardPage): void {
    store.batch(() => {
      store.applySnapshot(view)
      store.applyMe(me)
      const { away, longAway } = store.get()
      store.setPresence({ present, inRoom, away, longAway })
      store.setHere(here, onCall, absent)
    })

    onFetched(view.version)
  }

  return {
    hasFetched: (): boolean => hasFetched,
    /** Fetches the whole board. Returns false if that fails, in which case the event stream sends a snapshot later. */
    async refetchBoard(): Promise<boolean> {
      try {
        applyBoard(await server.read())
        hasFetched = true
        return true
      } catch {
        return false
      }
    },
    /** Refetches who has the board open, is on the call, or is absent. The rest of the answer may be older than the view. */
    refreshPresence: (): void =>
      void server.read().then(
        ({ here, onCall, absent }) => store.setHere(here, onCall, absent),
        () => undefined,
      ),
  }
}
