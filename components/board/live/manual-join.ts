import type { Id } from '#domains/board/model/state'
import { newId } from '#lib/ids'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import type { AutoJoiner } from './auto-join.ts'
import type { BoardServer } from './board-api-client.ts'
import type { Outcome } from './command-outbox.ts'
import type { JoinRequest } from './join-request.ts'
import type { BoardStore, Snapshot, Viewer } from './store.ts'

export type ManualJoiner = ReturnType<typeof createManualJoiner>

type JoinOptions = { watching: true }

type Options = {
  server: Pick<BoardServer, 'join'>
  store: BoardStore
  autoJoiner: AutoJoiner
  joinRequest: JoinRequest
  /** Opens a new stream, which starts with a snapshot. */
  reconnect(): void
  refetchBoard(): Promise<boolean>
  hasReachedServer(): boolean
}

const noCookiesRefusal = perLanguage(() => ({
  code: 'no-cookies',
  message: t('Your browser is blocking cookies. Allow them for this site, then join again.'),
}))

/** Joins the board after something that the viewer did: giving a name, pressing, typing or signing in. */
export function createManualJoiner(parts: Options) {
  const { server, store, autoJoiner, joinRequest, reconnect, refetchBoard, hasReachedServer } = parts
  let guestId: Id | null = null
  let seatAdmission: Promise<Outcome> | null = null
  let wasSeatRefused = false

  /** Joins as a guest, with a seat or with the board's code, then runs the command that prompted the user to join. */
  async function join(name: string, code?: string, options?: JoinOptions): Promise<Outcome> {
    guestId ??= newId()

    // Contact the server once before joining, to get the browser's id cookie. If the response to the join is lost,
    // the server recognizes the retry by that cookie.
    if (!hasReachedServer()) await refetchBoard()

    const { member, seat } = store.get().viewer
    // A seat's name is as old as this page, so it must not replace a newer one.
    const guest = { name, ...(name === seat?.name && { keepName: true as const }) }
    const who = member ? { name: member.name, member: true as const } : guest
    const outcome = await server.join({ id: guestId, ...who, ...options, ...(code && { code }) })
    if (!outcome.ok) {
      if (outcome.refusal.code !== 'unreachable') guestId = null
      return outcome
    }

    // If the server still doesn't know us after joining, the browser has dropped the cookie.
    if ((await refetchBoard()) && !store.server().me) return { ok: false, refusal: noCookiesRefusal() }

    reconnect()
    for (const [place, { code }] of Object.entries(store.get().refusals))
      if (code === 'not-admitted') store.clearRefusal(place)

    joinRequest.end(true)
    return outcome
  }

  function admitSeat(name: string, options?: JoinOptions): Promise<Outcome> {
    seatAdmission ??= join(name, undefined, options).finally(() => {
      seatAdmission = null
    })
    return seatAdmission
  }

  /** Joins a member or a named seat. Joining only on posting would reveal who wrote an anonymous topic. */
  async function joinOnTyping(): Promise<void> {
    const { me, viewer } = store.get()
    if (me || viewer.seat?.state !== 'named') return autoJoiner.join(true)
    if (wasSeatRefused) return

    // After a refusal, Propose tries again and says what is missing.
    const outcome = await admitSeat(viewer.seat.name, { watching: true })
    wasSeatRefused = !outcome.ok && outcome.refusal.code !== 'unreachable'
  }

  /** Goes on as the member of a newly rendered page, then runs the command that prompted them to sign in. */
  function adoptSignIn(page: Snapshot & { viewer: Viewer }): void {
    if (!page.viewer.member || store.get().viewer.member) return

    store.batch(() => {
      store.signIn(page.viewer)
      store.applySnapshot(page.view)
      store.applyMe(page.me)
    })
    reconnect()

    const { me, joinFor } = store.get()
    // Join now, as on typing. Otherwise a topic without a name would be refused on its second press too.
    if (joinFor) void autoJoiner.join(true)
    if (me) joinRequest.end(true)
  }

  return { join, admitSeat, joinOnTyping, adoptSignIn }
}
