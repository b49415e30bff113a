import { seriesName } from '#domains/events/recurrence/rules-titles'
import { invalidLinkError } from '#domains/events/rules'
import { mayJoin } from '#domains/people/person/membership'
import { findPerson, lockPerson } from '#domains/people/person/store'
import { checkToken, makeToken, readToken, type TokenScope } from '#lib/auth/token'
import { db, type Tx, transaction } from '#lib/db/client'
import { isId } from '#lib/ids'
import { ok, type Result } from '#lib/result'
import { dayMs } from '#lib/time/lengths'
import { makeRegular, restoreRegular } from './commands.ts'
import { isRegular } from './store.ts'
import type { Regular } from './store-dates.ts'

// The emailed link with which a former regular becomes one again.

const linkLifetimeMs = 90 * dayMs

const tokenScopeOf = (seriesId: string, email: string): TokenScope => ({
  purpose: 'rejoin-series',
  subject: `${seriesId} ${email}`,
  generation: 0,
})

export function rejoinToken({ seriesId, personId }: Regular, email: string): string {
  return `${seriesId}.${makeToken(personId, new Date(Date.now() + linkLifetimeMs), tokenScopeOf(seriesId, email))}`
}

async function readLink(tx: Tx, text: string, readPerson: typeof findPerson) {
  const [seriesId = '', ...rest] = text.split('.')
  const token = readToken(rest.join('.'))
  const person = token && (await readPerson(tx, token.id))
  if (!person || person.removedAt || !isId(seriesId) || !(await mayJoin(tx, person.email))) return null

  return checkToken(token, tokenScopeOf(seriesId, person.email), new Date()) === 'good' ? { seriesId, person } : null
}

/** Null if the link no longer works. Changes nothing. */
export async function getRejoinPageData(text: string): Promise<{ name: string; isRegular: boolean } | null> {
  const link = await readLink(db(), text, findPerson)
  const series = link && (await db().series.findUnique({ where: { id: link.seriesId } }))
  if (!series) return null

  return { name: seriesName(series.title), isRegular: await isRegular(db(), series.id, link.person.id) }
}

/** After an unsubscribe, this is its Undo for one series, so canceled dates stay canceled. Idempotent. */
export async function rejoinSeriesByLink(text: string): Promise<Result<null>> {
  return transaction(async (tx) => {
    const link = await readLink(tx, text, lockPerson)
    if (!link) return invalidLinkError()

    const { seriesId, person } = link
    if (!(await hasLeftByUnsubscribing(tx, seriesId, person.email))) return makeRegular(tx, seriesId, person, 'link')

    await restoreRegular(tx, seriesId, person, 'link')
    return ok(null)
  })
}

async function hasLeftByUnsubscribing(tx: Tx, seriesId: string, email: string): Promise<boolean> {
  const unsubscribed = await tx.subscription.count({ where: { email, wasRegularOf: { has: seriesId } } })
  const notStopped = await tx.series.count({ where: { id: seriesId, stoppedBy: { none: { email } } } })
  return unsubscribed > 0 && notStopped > 0
}
