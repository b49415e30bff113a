import { createHash } from 'node:crypto'
import { db } from '#lib/db/client'
import { isId, newId } from '#lib/ids'
import type { Failure } from '#lib/result'
import { minuteMs } from '#lib/time/lengths'

/** The values of a form, and why it was rejected. Without a failure, it was accepted, and its sender opens it again. */
export type Draft = { values: Record<string, string>; failure: Failure | null }

/** Marks an accepted form, in place of a failure. The previous release reads this code while it serves beside this one. */
const acceptedMark = { code: 'wrong-address' }

/**
 * The owner of a form draft: a hash of the browser's cookie. Sign-in requests store the same hash beside an email
 * address, which would identify the author of a code-of-conduct report. So a report's draft gets a different hash.
 */
const ownerOf = (browser: string, form: string) =>
  form === 'report' ? createHash('sha256').update(`${form} ${browser}`).digest('base64url') : browser

/** The name of a form on the page of one emailed link. It has a hash, because tokens are never stored. */
export const formNameForLink = (form: string, token: string): string =>
  `${form} ${createHash('sha256').update(token).digest('base64url')}`

const lifetimeMinutes = 10
const maxDraftsPerBrowser = 20

/**
 * Stores a form's values for ten minutes, readable only by the same browser. Also deletes expired drafts and this
 * browser's oldest ones. Returns the id for `?draft=`.
 * @param cookieless - whether the request had no cookies. A browser that blocks cookies can then open the draft by id.
 */
export async function saveFormDraft(browser: string, form: string, draft: Draft, cookieless = false): Promise<string> {
  const now = new Date()
  const owner = ownerOf(browser, form)
  await db().$executeRaw`
    DELETE FROM "FormDraft" WHERE id IN (
      SELECT id FROM "FormDraft"
      WHERE "expiresAt" <= ${now} OR id IN (
        SELECT id FROM "FormDraft" WHERE browser = ${owner} ORDER BY "expiresAt" DESC OFFSET ${maxDraftsPerBrowser - 1}
      )
      FOR UPDATE SKIP LOCKED
    )`
  const id = newId()
  const expiresAt = new Date(now.getTime() + lifetimeMinutes * minuteMs)
  await db().formDraft.create({
    data: {
      id,
      browser: owner,
      form,
      values: draft.values,
      failure: JSON.stringify({ ...(draft.failure ?? acceptedMark), ...(cookieless && { cookieless }) }),
      expiresAt,
    },
  })
  return id
}

export async function forgetFormDrafts(browser: string, form: string): Promise<void> {
  await db().formDraft.deleteMany({ where: { browser: ownerOf(browser, form), form } })
}

/** The email address that was submitted in a form, and the id of the draft that can refill the form. */
export type SentForm = { email: string; draftId: string }

/** The address in this browser's latest submission of the named form, as `readAcceptedValues` finds it. */
export async function readSentForm(browser: string, form: string): Promise<SentForm | null> {
  const sent = await readAcceptedValues(browser, form)
  return sent?.values.email ? { email: sent.values.email, draftId: sent.draftId } : null
}

/** Reads this browser's latest submission of the named form. Null if it was rejected, or its draft has expired. */
export async function readAcceptedValues(
  browser: string,
  form: string,
): Promise<{ values: Draft['values']; draftId: string } | null> {
  const where = { browser: ownerOf(browser, form), form, expiresAt: { gt: new Date() } }
  const row = await db().formDraft.findFirst({ where, orderBy: { expiresAt: 'desc' } })
  if (!row || parseStoredFailure(row.failure) !== null) return null

  return { values: row.values as Draft['values'], draftId: row.id }
}

/** Reads a draft. Null unless it belongs to this browser and this form, and has not expired. */
export async function readDraft(
  browser: string | null,
  form: string,
  id: string | string[] | undefined,
): Promise<Draft | null> {
  if (typeof id !== 'string' || !isId(id) || !browser) return null
  const where = { id, browser: ownerOf(browser, form), form, expiresAt: { gt: new Date() } }
  const row = await db().formDraft.findFirst({ where })
  return row ? { values: row.values as Draft['values'], failure: parseStoredFailure(row.failure) } : null
}

/**
 * Reads a draft by its id alone, for a browser that blocks cookies. Null unless the form was sent without cookies too.
 * The id is random and appears only in the URL of the form's page.
 */
export async function readCookielessDraft(form: string, id: string | string[] | undefined): Promise<Draft | null> {
  if (typeof id !== 'string' || !isId(id)) return null
  const row = await db().formDraft.findFirst({ where: { id, form, expiresAt: { gt: new Date() } } })
  if (!row) return null

  const stored = parseStoredFailure(row.failure)
  if (!stored?.cookieless) return null

  const { cookieless: _, ...failure } = stored
  return { values: row.values as Draft['values'], failure }
}

/** Null for an accepted form. It is stored as a string, because jsonb loses the order of the fields. */
function parseStoredFailure(stored: unknown): (Failure & { cookieless?: true }) | null {
  const failure = JSON.parse(stored as string) as Failure
  return failure.code === acceptedMark.code ? null : failure
}
