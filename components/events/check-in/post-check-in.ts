import type { PendingCheckIn } from '#domains/events/check-in/view'
import { paths } from '#lib/paths'

/** `personId` is the id that the server gave a walk-in guest, or else null. */
export type SavedCheckIn = { kind: 'saved'; personId: string | null; addressOwner?: string | undefined }

export type CheckInOutcome =
  | SavedCheckIn
  | { kind: 'refused'; code: string; detail: string | undefined }
  | { kind: 'signed-out' }
  | { kind: 'try-again' }

type AnswerBody = { personId?: string; addressOwner?: string; code?: string; detail?: string } | null

/** Sends a check-in. Only the site's own JSON counts as an answer: a Wi-Fi's sign-in page also has status 200. */
export async function postCheckIn(eventId: string, checkIn: PendingCheckIn): Promise<CheckInOutcome> {
  try {
    const answer = await fetch('personId' in checkIn ? paths.api.checkIn(eventId) : paths.api.walkIns(eventId), {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(checkIn),
      signal: AbortSignal.timeout(10_000),
    })
    const body = (await answer.json()) as AnswerBody

    return answer.ok ? successOf(checkIn, body) : failureOf(answer.status, body)
  } catch {
    return { kind: 'try-again' }
  }
}

function successOf(checkIn: PendingCheckIn, body: AnswerBody): CheckInOutcome {
  if ('personId' in checkIn) return body === null ? { kind: 'saved', personId: null } : { kind: 'try-again' }

  const { personId, addressOwner } = body ?? {}
  return personId ? { kind: 'saved', personId, addressOwner } : { kind: 'try-again' }
}

function failureOf(status: number, body: AnswerBody): CheckInOutcome {
  if (!body?.code || status >= 500 || status === 429) return { kind: 'try-again' }

  return status === 401 ? { kind: 'signed-out' } : { kind: 'refused', code: body.code, detail: body.detail }
}
