import type { Meeting } from '#lib/board/model/state'
import type { Me } from '#lib/board/view/view'
import { newId } from '#lib/ids'
import type { Refusal } from './outbox.ts'
import type { BoardServer } from './server.ts'
import type { BoardStore } from './store.ts'

/** Refusals that a member gets only after the session has ended: members join automatically. */
const strangers = new Set(['signed-out', 'not-joined', 'not-admitted'])

const justCame = {
  code: 'join-first',
  message: 'You just joined, so people could have guessed this topic is yours. Send it again to post it.',
}

const signedOut = { code: 'signed-out', message: 'You’re signed out. Sign in and try again.' }

/** People arrive some minutes early. */
const earlyMs = 15 * 60_000

/** Keeps a request from reaching the server before its clock says that the event is on. */
const clockSlackMs = 2_000

function isOn(meeting: Meeting | null, now: number, beforeMs = earlyMs): boolean {
  if (!meeting?.hasTime) return false
  return now >= Date.parse(meeting.startsAt) - beforeMs && now < Date.parse(meeting.endsAt)
}

/** Joins a signed-in member automatically, and notices when they are signed out. */
export function createMembership(
  server: Pick<BoardServer, 'join'>,
  store: BoardStore,
  comeBack: () => void,
  now: () => number = Date.now,
) {
  let joinsLeft = 3
  let joining = false
  let askedForList = false

  const isOver = ({ code }: Refusal): boolean => store.get().viewer.member !== null && strangers.has(code)

  function end(): void {
    store.signOut()
    comeBack()
  }

  /** Under the Chatham House Rule, the list of people lacks a member who has only proposed a topic. It shows them once the event is on. */
  async function showOnList(): Promise<void> {
    const { view, me, meeting } = store.get()
    const hasStarted = view.stage === 'running' || (view.stage === 'before' && isOn(meeting, now() - clockSlackMs, 0))
    if (askedForList || !view.settings.chathamHouse || !hasStarted || !me || me.removed) return
    if (view.people.some(({ id }) => id === me.id)) return
    askedForList = true
    const outcome = await server.join({ id: newId(), name: me.name, member: true, watching: true })
    if (!outcome.ok && outcome.refusal.code === 'unreachable') askedForList = false
  }

  /**
   * A member joins by opening the board during the event, and a moderator at any time. Otherwise they join when they start
   * `writing`, well before they send: a new participant next to a new anonymous topic would reveal its author.
   * Neither counts as taking part.
   */
  async function join(writing = false): Promise<void> {
    const { view, viewer, joined, me, meeting } = store.get()
    const name = viewer.member?.name
    // `me` is null if the board does not admit this member.
    if (!name || joinsLeft === 0 || !me) return
    if (joined) return showOnList()
    if (joining) return
    const waits = view.stage === 'before' && !viewer.moderator && !isOn(meeting, now())
    if (!writing && (view.stage === 'closed' || waits)) return
    joining = true
    const outcome = await server.join({ id: newId(), name, member: true, watching: true })
    // The stream brings the participant's own part. After a failure, the next frame or keystroke tries again.
    if (outcome.ok) return
    joining = false
    if (!writing || outcome.refusal.code !== 'unreachable') joinsLeft -= 1
    if (isOver(outcome.refusal)) end()
  }

  return {
    join,
    /** Translates a refusal: it may mean that the session has ended. */
    judge({ code, message, fields }: Refusal): Refusal {
      if (isOver({ code, message })) end()
      if (code === justCame.code) {
        void join(true)
        return justCame
      }
      const away = store.get().signedOut && strangers.has(code)
      return away ? signedOut : { code, message, ...(fields && { fields }) }
    },
    /** A member whose own part becomes null was signed out while this page was disconnected. */
    takeMe(me: Me | null): void {
      const before = store.server().me
      if (before && !before.guest && !me) store.signOut()
      store.takeMe(me)
    },
  }
}
