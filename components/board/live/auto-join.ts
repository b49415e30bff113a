import type { Meeting } from '#lib/board/model/state'
import type { Me } from '#lib/board/view/view'
import { newId } from '#lib/ids'
import type { BoardServer } from './board-backend.ts'
import type { Refusal } from './command-outbox.ts'
import type { BoardStore } from './store.ts'

/** Members join automatically, so for a member these refusal codes mean that the session has ended. */
const sessionEndedCodes = new Set(['signed-out', 'not-joined', 'not-admitted'])

const justJoinedRefusal = {
  code: 'join-first',
  message: 'You just joined, so people could have guessed this topic is yours. Send it again to post it.',
}

const signedOut = { code: 'signed-out', message: 'You’re signed out. Sign in and try again.' }

/** An event counts as in progress from this long before its start, because people arrive early. */
const earlyArrivalMs = 15 * 60_000

/** A margin for clock error, so that the join request does not reach the server before the event has started. */
const clockSlackMs = 2_000

function isEventInProgress(meeting: Meeting | null, now: number, beforeMs = earlyArrivalMs): boolean {
  if (!meeting?.hasTime) return false
  return now >= Date.parse(meeting.startsAt) - beforeMs && now < Date.parse(meeting.endsAt)
}

export function createAutoJoin(
  server: Pick<BoardServer, 'join'>,
  store: BoardStore,
  reconnect: () => void,
  now: () => number = Date.now,
) {
  let joinsLeft = 3
  let joining = false
  let askedForList = false

  const isSessionEnded = ({ code }: Refusal): boolean =>
    store.get().viewer.member !== null && sessionEndedCodes.has(code)

  function endSession(): void {
    store.signOut()
    reconnect()
  }

  /**
   * Adds the member to the board's list of people once the event has started. This is needed under the Chatham House
   * Rule, where the list omits a member who has only proposed a topic.
   */
  async function addToPeopleList(): Promise<void> {
    const { view, me, meeting } = store.get()
    const hasStarted =
      view.stage === 'running' || (view.stage === 'before' && isEventInProgress(meeting, now() - clockSlackMs, 0))
    if (askedForList || !view.settings.chathamHouse || !hasStarted || !me || me.removed) return
    if (view.people.some(({ id }) => id === me.id)) return
    askedForList = true
    const outcome = await server.join({ id: newId(), name: me.name, member: true, watching: true })
    if (!outcome.ok && outcome.refusal.code === 'unreachable') askedForList = false
  }

  /**
   * Joins a signed-in member to the board: a moderator at any time, and others if they have the board open during the
   * event. At other times, members join when they start typing (`writing`), because joining just before posting an
   * anonymous topic would reveal its author. An automatic join does not count as taking part.
   */
  async function join(writing = false): Promise<void> {
    const { view, viewer, joined, me, meeting } = store.get()
    const name = viewer.member?.name
    // `me` is null if the board does not admit this member.
    if (!name || joinsLeft === 0 || !me) return
    if (joined) return addToPeopleList()
    if (joining) return
    const waits = view.stage === 'before' && !viewer.moderator && !isEventInProgress(meeting, now())
    if (!writing && (view.stage === 'closed' || waits)) return
    joining = true
    const outcome = await server.join({ id: newId(), name, member: true, watching: true })
    // On success, the stream sends the new participant. After a failure, the next stream message or keystroke retries.
    if (outcome.ok) return
    joining = false
    if (!writing || outcome.refusal.code !== 'unreachable') joinsLeft -= 1
    if (isSessionEnded(outcome.refusal)) endSession()
  }

  return {
    join,
    /** Returns the refusal to show. Also signs out if the session has ended, or joins if the code is `join-first`. */
    handleRefusal({ code, message, fields }: Refusal): Refusal {
      if (isSessionEnded({ code, message })) endSession()
      if (code === justJoinedRefusal.code) {
        void join(true)
        return justJoinedRefusal
      }
      const away = store.get().signedOut && sessionEndedCodes.has(code)
      return away ? signedOut : { code, message, ...(fields && { fields }) }
    },
    /** Stores the viewer's own state. If a member's state becomes null, they were signed out while disconnected. */
    applyMe(me: Me | null): void {
      const before = store.server().me
      if (before && !before.guest && !me) store.signOut()
      store.applyMe(me)
    },
  }
}
