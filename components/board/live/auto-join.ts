import { isMeetingUnderway } from '#components/board/stage/meeting-time.ts'
import { type Occasion, occasionOf } from '#domains/board/rules/meeting-time'
import type { BoardView, Me } from '#domains/board/view/view'
import { newId } from '#lib/ids'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'
import type { BoardServer } from './board-api-client.ts'
import type { Refusal } from './command-outbox.ts'
import type { BoardStore } from './store.ts'
import { isTabHidden } from './tab-visibility.ts'

/** Members join automatically, so for a member these refusal codes mean that the session has ended. */
const sessionEndedCodes = new Set(['signed-out', 'not-joined', 'not-admitted'])

/** Whether a command puts a topic on the board without its author's name. */
export function addsUnnamedTopic(command: { type: string }, { settings }: Pick<BoardView, 'settings'>): boolean {
  const addsTopic = command.type === 'propose' || command.type === 'carry-in'

  return addsTopic && ('anonymous' in command || settings.chathamHouse)
}

export const justJoinedRefusal = perLanguage(() => ({
  code: 'join-first',
  message: t('You just joined, so people could guess that this topic is yours. Wait a little, then send it again.'),
}))

export const signedOutRefusal = perLanguage(() => ({
  code: 'signed-out',
  message: t('You’re signed out. Sign in and try again.'),
}))

/** A margin for clock error, so that the join request does not reach the server before the meeting has opened. */
const clockSlackMs = 2_000

const firstRetryMs = 1_000
const longestRetryMs = 15_000

export type AutoJoiner = ReturnType<typeof createBoardAutoJoiner>

/** Sends the joins that need no press. Call `join` with every message of the stream, which also retries them. */
export function createBoardAutoJoiner(
  server: Pick<BoardServer, 'join' | 'hasRoomCode'>,
  store: BoardStore,
  reconnect: () => void,
  now: () => number = Date.now,
) {
  let joinsLeft = 3
  let joining = false
  let isCodeSent = false
  /** The page joins once for each occasion: a second join would count a guest who has since canceled. */
  let takesPartIn: Occasion | null = null
  let retry = { at: 0, afterMs: firstRetryMs }

  const isSessionEnded = ({ code }: Refusal): boolean =>
    store.get().viewer.member !== null && sessionEndedCodes.has(code)

  function endSession(): void {
    store.signOut()
    reconnect()
  }

  function currentOccasion(): Occasion | null {
    const { view } = store.server()
    const { meeting } = store.get()
    const at = now() - clockSlackMs
    if (!meeting || view.cancelled || !isMeetingUnderway(view, meeting, at)) return null

    return occasionOf(view, meeting, at)
  }

  /** @param writing - the member has begun a topic */
  async function join(writing = false): Promise<void> {
    // `me` is null for a visitor, on the wall, and if the board does not admit this member.
    const { me, joined } = store.get()
    const occasion = currentOccasion()
    const hasRoomCode = server.hasRoomCode?.()
    if (!me || !occasion) takesPartIn = null
    if (!me || me.removed) return

    if (hasRoomCode && joined && takesPartIn === occasion) return sendRoomCode(me)
    return occasion && !isTabHidden() ? takePart(me, occasion) : joinAsWatcher(writing)
  }

  /** For a participant who opens the room's link when no other join is due, as on a closed board. */
  async function sendRoomCode({ name }: Me): Promise<void> {
    if (isCodeSent) return
    isCodeSent = true

    const outcome = await server.join({ id: newId(), name: name || t('Someone'), again: true, watching: true })
    isCodeSent = !outcome.ok && outcome.refusal.code !== 'unreachable'
  }

  /** Counts the viewer as taking part. Also with `me.tookPart`: a check-in sets that, but votes don't wait for it. */
  async function takePart({ name }: Me, occasion: Occasion): Promise<void> {
    if (takesPartIn === occasion || now() < retry.at) return
    takesPartIn = occasion

    // Another tab may have changed whom the cookies name. With `again`, that adds no one.
    const who = store.get().joined ? ({ again: true } as const) : ({ member: true } as const)
    // An imported member may have no name. The request needs one, but the board uses the name that it knows.
    const outcome = await server.join({ id: newId(), name: name || t('Someone'), ...who })
    if (outcome.ok) return

    takesPartIn = null
    retry = { at: now() + retry.afterMs, afterMs: Math.min(retry.afterMs * 2, longestRetryMs) }
    if (isSessionEnded(outcome.refusal)) endSession()
  }

  /**
   * Adds a member to the board without counting them. Moderators join at any time, and others once the board is in use.
   * Before that, they join on starting to type. If they joined only on posting, their name would appear together with
   * their anonymous topic.
   */
  async function joinAsWatcher(writing: boolean): Promise<void> {
    const { view, viewer, joined, meeting, rests } = store.get()
    const name = viewer.member?.name
    if (!name || rests || joined || joining || joinsLeft === 0) return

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
      return away ? signedOutRefusal() : { code, message, ...(fields && { fields }) }
    },
    /** Stores the viewer's own state. If it becomes null, their session or seat ended while they were disconnected. */
    applyMe(me: Me | null): void {
      const before = store.server().me
      if (before && !me) store.signOut()
      store.applyMe(me)
    },
  }
}
