import type { Me } from '#lib/board/view/view'
import { newId } from '#lib/ids'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import type { BoardServer } from './board-api-client.ts'
import type { Refusal } from './command-outbox.ts'
import { isMeetingUnderway } from './meeting-time.ts'
import type { BoardStore } from './store.ts'

/** Members join automatically, so for a member these refusal codes mean that the session has ended. */
const sessionEndedCodes = new Set(['signed-out', 'not-joined', 'not-admitted'])

export const justJoinedRefusal = perLanguage(() => ({
  code: 'join-first',
  message: t('You just joined, so people could guess that this topic is yours. Wait a little, then send it again.'),
}))

const signedOut = perLanguage(() => ({ code: 'signed-out', message: t('You’re signed out. Sign in and try again.') }))

/** A margin for clock error, so that the join request does not reach the server before the meeting has opened. */
const clockSlackMs = 2_000

export function createBoardAutoJoiner(
  server: Pick<BoardServer, 'join'>,
  store: BoardStore,
  reconnect: () => void,
  now: () => number = Date.now,
) {
  let joinsLeft = 3
  let joining = false
  let askedForList = false
  let askedToTakePart = false

  const isSessionEnded = ({ code }: Refusal): boolean =>
    store.get().viewer.member !== null && sessionEndedCodes.has(code)

  function endSession(): void {
    store.signOut()
    reconnect()
  }

  /**
   * Puts the member on the board's list of people once the meeting has opened, by sending another join request. Only
   * boards under the Chatham House Rule need this: their list leaves out members who have only proposed a topic.
   */
  async function addToPeopleList(): Promise<void> {
    const { view, me, meeting } = store.get()
    const hasStarted = isMeetingUnderway(view, meeting, now() - clockSlackMs)
    if (askedForList || !view.settings.chathamHouse || !hasStarted || !me || me.removed) return
    if (view.people.some(({ id }) => id === me.id)) return
    askedForList = true
    const outcome = await server.join({ id: newId(), name: me.name, member: true, watching: true })
    if (!outcome.ok && outcome.refusal.code === 'unreachable') askedForList = false
  }

  /**
   * Counts a member who was only watching as taking part. Otherwise Check-in would show them as here at the very moment
   * that their anonymous topic appears.
   */
  async function takePart(): Promise<void> {
    const { me, underway } = store.get()
    if (askedToTakePart || !underway || !me || me.removed || me.tookPart) return

    askedToTakePart = true
    const outcome = await server.join({ id: newId(), name: me.name, keepName: true, member: true })
    if (!outcome.ok && outcome.refusal.code === 'unreachable') askedToTakePart = false
  }

  /**
   * Joins a signed-in member to the board automatically, which does not count as taking part. Moderators join at any
   * time, and others when they have the board open during the event. Outside the event, a member joins on starting to
   * type (`writing`). If they joined only on posting, their name would appear together with their anonymous topic.
   */
  async function join(writing = false): Promise<void> {
    const { view, viewer, joined, me, meeting } = store.get()
    const name = viewer.member?.name
    // `me` is null if the board does not admit this member.
    if (!name || joinsLeft === 0 || !me) return
    if (joined) return writing ? takePart() : addToPeopleList()
    if (joining) return
    const waits = view.stage === 'before' && !viewer.moderator && !isMeetingUnderway(view, meeting, now())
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
    /** Returns the refusal to show. Also signs out a member whose session has ended, and joins after `join-first`. */
    handleRefusal({ code, message, fields }: Refusal): Refusal {
      if (isSessionEnded({ code, message })) endSession()
      if (code === justJoinedRefusal().code) {
        void join(true)
        return justJoinedRefusal()
      }
      const away = store.get().signedOut && sessionEndedCodes.has(code)
      return away ? signedOut() : { code, message, ...(fields && { fields }) }
    },
    /** Stores the viewer's own state. If it becomes null, their session or seat ended while they were disconnected. */
    applyMe(me: Me | null): void {
      const before = store.server().me
      if (before && !me) store.signOut()
      store.applyMe(me)
    },
  }
}
