import { rsvpToken } from '#domains/events/calendar/queries'
import { noSuchEvent } from '#domains/events/rules'
import { findEventBySlug } from '#domains/events/store'
import { wasMailSent } from '#domains/mail/outbox'
import { signInMinutes, signInTries, wrongCodeError } from '#domains/people/person/rules'
import { isSignInCodeFor, signInCodeFor } from '#lib/auth/sign-in-code'
import { signWithSiteKey } from '#lib/auth/site-key'
import { db, type Tx, transaction } from '#lib/db/client'
import type { RsvpRequest } from '#lib/db/generated/client'
import { fail, ok, type Result } from '#lib/result'
import { minuteMs } from '#lib/time/lengths'
import { t } from '#lib/translation/t'
import { findLatestRequestOfBrowser } from './store.ts'

// The code in “Confirm your RSVP” stands for that email's link, in the browser that sent the form. Anyone can type an
// address, so until the right code, no answer depends on its owner, on its emails, or on a Confirm elsewhere (rule 4).

/** What a request stores of its browser. It matches nothing that other tables store of the same browser. */
export function browserKeyOf(browserHash: string): string {
  return signWithSiteKey('rsvp-browser', browserHash).toString('base64url')
}

/** Whether this browser can still enter a code for the event. Null if it never could. */
export async function getRsvpCodeState(eventId: string, browserHash: string | null): Promise<'open' | 'ended' | null> {
  if (!browserHash) return null

  const browser = browserKeyOf(browserHash)
  if ((await listOpenCodes(db(), eventId, browser)).length > 0) return 'open'

  return (await db().rsvpRequest.count({ where: { eventId, browser } })) > 0 ? 'ended' : null
}

/** The code for a request's email. Null if it has none, or if it no longer works. */
export async function readCodeForMail(tx: Tx, { id, eventId, browser }: RsvpRequest): Promise<string | null> {
  const open = browser ? await listOpenCodes(tx, eventId, browser) : []
  return open.some((code) => code.id === id) ? signInCodeFor(id) : null
}

export type RightCode = {
  eventId: string
  /** The token of the link in the same email. */
  token: string
  /** False if the browser has sent the event's form again since. */
  isOfLatestForm: boolean
}

/** Finds the link in the email with this code. Any of the browser's emails about the event will do. */
export async function exchangeRsvpCode(slug: string, typed: string, browserHash: string): Promise<Result<RightCode>> {
  const event = await findEventBySlug(slug)
  if (!event) return noSuchEvent()

  const browser = browserKeyOf(browserHash)
  return transaction(async (tx) => {
    // Row locks would miss a request that the browser makes meanwhile.
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtextextended(${`rsvp-code:${browser}`}, 0))`
    const open = await listOpenCodes(tx, event.id, browser)

    for (const { id, email } of open) {
      // Only a sent email counts, or requests beyond the hourly limit of emails would allow more guesses.
      const isRight =
        isSignInCodeFor(id, typed) &&
        (await wasMailSent(tx, { kind: 'rsvp-request', to: email, payload: { requestId: id } }))
      if (!isRight) continue

      const latest = await findLatestRequestOfBrowser(tx, event.id, browser)
      const token = rsvpToken({ id, event, person: { email }, generation: 0 })
      return ok({ eventId: event.id, token, isOfLatestForm: latest?.id === id })
    }

    return refuseWrongCode(tx, open)
  })
}

/** Costs each address one try. Its latest request keeps the count, since that one expires last. */
async function refuseWrongCode(tx: Tx, open: readonly OpenCode[]): Promise<Result<never>> {
  const latestByEmail = new Map(open.map(({ email, id }) => [email, id]))
  await tx.rsvpRequest.updateMany({
    where: { id: { in: [...latestByEmail.values()] } },
    data: { wrongCodes: { increment: 1 } },
  })

  const left = Math.max(0, ...open.map(({ triesLeft }) => triesLeft - 1))
  if (left > 0) return wrongCodeError(left)

  return fail('conflict', 'code-ended', t('The code no longer works. Open the link in the email and confirm.'))
}

type OpenCode = { id: string; email: string; triesLeft: number }

/** A browser's requests whose codes work, oldest first. Those for one address share their tries, at all events. */
async function listOpenCodes(tx: Tx, eventId: string, browser: string): Promise<OpenCode[]> {
  const since = new Date(Date.now() - signInMinutes * minuteMs)
  const recent = await tx.$queryRaw<OpenCode[]>`
    SELECT r."id", r."email", (${signInTries}::int - sum(same."wrongCodes"))::int AS "triesLeft"
      FROM "RsvpRequest" r JOIN "RsvpRequest" same USING ("email", "browser")
     WHERE r."eventId" = ${eventId}::uuid AND r."browser" = ${browser}
       AND r."createdAt" > ${since} AND same."createdAt" > ${since}
     GROUP BY r."id" ORDER BY r."createdAt"`

  return recent.filter(({ triesLeft }) => triesLeft > 0)
}
