import { useCallback, useEffect, useRef, useState } from 'react'
import {
  addPendingCheckIn,
  type CheckInInput,
  type CheckInListView,
  type CheckInRow,
  type PendingCheckIn,
  removeSavedCheckIn,
  type WalkInInput,
  withLatestGuests,
  withPendingCheckIns,
} from '#domains/events/check-in/view'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { withLabel } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { postCheckIn, type SavedCheckIn } from './post-check-in.ts'

/** `wasHere` says that they had been checked in before. `addressOwner` is who else their address belongs to. */
export type WalkInRemark = WalkInInput & { wasHere: boolean; addressOwner: string | undefined }

/** How often to poll for other hosts' check-ins, and to retry unsaved ones. */
const syncIntervalMs = 5_000

function loadPendingCheckIns(key: string): PendingCheckIn[] {
  try {
    const stored = JSON.parse(localStorage.getItem(key) ?? '[]')
    return Array.isArray(stored) ? stored : []
  } catch {
    return []
  }
}

function savePendingCheckIns(key: string, checkIns: readonly PendingCheckIn[]): void {
  try {
    if (checkIns.length === 0) localStorage.removeItem(key)
    else localStorage.setItem(key, JSON.stringify(checkIns))
  } catch {
    // If storage is full or blocked, a reload loses the check-ins that were not sent yet.
  }
}

type CheckInState = {
  shown: CheckInRow[]
  total: number | null
  /** How many check-ins wait after a failed try. 0 while saving works. */
  unsaved: number
  /** Whether the host has to sign in before anything can be saved. */
  signedOut: boolean
  /** Why the server rejected the last check-in, or null if it accepted it. */
  refused: string | null
  /** The walk-ins since the last `add` whom the server didn't add as they were typed. */
  remarks: readonly WalkInRemark[]
  setCheckedIn: (checkIn: CheckInInput) => void
  /** Adds someone who came without an RSVP. Returns a temporary person id, with which the check-in can be undone. */
  add: (who: Omit<WalkInInput, 'id'>) => string
}

/** Check-ins wait in localStorage until they are saved, so they survive a lost connection or an expired session. */
export function useCheckIns(eventId: string, initial: CheckInListView): CheckInState {
  // Not translated: a storage key.
  const key = `door ${eventId}`
  const [guests, setGuests] = useState<readonly CheckInRow[]>(initial.guests)
  const [total, setTotal] = useState(initial.total)
  const [hasFailed, setFailed] = useState(false)
  const [checkIns, setCheckIns] = useState<readonly PendingCheckIn[]>([])
  const [signedOut, setSignedOut] = useState(false)
  const [refused, setRefused] = useState<string | null>(null)
  const [remarks, setRemarks] = useState<readonly WalkInRemark[]>([])
  const savedRows = useRef(guests)
  useEffect(() => {
    savedRows.current = guests
  }, [guests])
  const pending = useRef<readonly PendingCheckIn[]>([])
  const busy = useRef(false)
  /** Maps the temporary ids of walk-in guests added on this page to the ids that the server gave them. */
  const serverIds = useRef(new Map<string, string>())

  const updateQueue = useCallback(
    (next: readonly PendingCheckIn[]) => {
      pending.current = next
      savePendingCheckIns(key, next)
      setCheckIns(next)
    },
    [key],
  )

  /** Shows a check-in that the server has saved. Returns the id that a new walk-in guest has from now on. */
  const showSaved = useCallback((checkIn: PendingCheckIn, { personId, addressOwner }: SavedCheckIn): string | null => {
    if ('personId' in checkIn || !personId) {
      setGuests((all) => withPendingCheckIns(all, [checkIn]))
      return null
    }

    const wasHere = savedRows.current.some((row) => row.personId === personId && row.checkedIn)
    if (wasHere || addressOwner !== undefined) setRemarks((all) => [...all, { ...checkIn, wasHere, addressOwner }])
    // Their Undo must not take back the earlier check-in.
    if (wasHere) return null

    serverIds.current.set(checkIn.id, personId)
    setGuests((all) => withPendingCheckIns(all, [{ ...checkIn, id: personId }]))
    return personId
  }, [])

  /** Sends a check-in, and takes it out of the queue. Returns false if it has to stay there for a later try. */
  const send = useCallback(
    async (checkIn: PendingCheckIn): Promise<boolean> => {
      const outcome = await postCheckIn(eventId, checkIn)
      if (outcome.kind === 'try-again') return false

      setSignedOut(outcome.kind === 'signed-out')
      if (outcome.kind === 'signed-out') return false

      if (outcome.kind === 'refused') {
        const { code, detail = t('That check-in wasn’t saved.') } = outcome
        setRefused('name' in checkIn ? withLabel(checkIn.name, detail) : detail)
        // The person who is signed in now is not allowed to check guests in. Someone else may be, later.
        if (code === 'organizers-only') return false
      }

      const personId = outcome.kind === 'saved' ? showSaved(checkIn, outcome) : null
      updateQueue(removeSavedCheckIn(pending.current, checkIn, personId))
      return true
    },
    [eventId, showSaved, updateQueue],
  )

  const reloadGuests = useCallback(async () => {
    const answer = await fetch(paths.api.checkIn(eventId), { cache: 'no-store', signal: AbortSignal.timeout(10_000) })

    setSignedOut(answer.status === 401)
    if (!answer.ok) return

    const { guests: latest, total = null } = (await answer.json()) as Partial<CheckInListView>
    if (!latest) return

    setGuests((rows) => withLatestGuests(rows, latest))
    setTotal(total)
  }, [eventId])

  // The page is rendered again after an approval.
  useEffect(() => setGuests((rows) => withLatestGuests(rows, initial.guests)), [initial.guests])

  const sync = useCallback(async () => {
    if (busy.current) return

    busy.current = true
    try {
      while (pending.current[0]) {
        const isDone = await send(pending.current[0])
        setFailed(!isDone)
        if (!isDone) return
      }
      await reloadGuests()
    } catch {
      // The browser is offline. The next sync retries.
    } finally {
      busy.current = false
    }
  }, [send, reloadGuests])

  useEffect(() => {
    updateQueue(loadPendingCheckIns(key))
    void sync()
    const timer = setInterval(sync, syncIntervalMs)
    addEventListener('online', sync)
    return () => {
      clearInterval(timer)
      removeEventListener('online', sync)
    }
  }, [key, updateQueue, sync])

  const queue = (checkIn: PendingCheckIn) => {
    setRefused(null)
    updateQueue(addPendingCheckIn(pending.current, checkIn))
    void sync()
  }
  return {
    shown: withPendingCheckIns(guests, checkIns),
    total,
    unsaved: hasFailed ? checkIns.length : 0,
    signedOut,
    refused,
    remarks,
    setCheckedIn: ({ personId, ...rest }) => queue({ personId: serverIds.current.get(personId) ?? personId, ...rest }),
    add: (who) => {
      const id = newId()
      setRemarks([])
      queue({ id, ...who })
      return id
    },
  }
}
