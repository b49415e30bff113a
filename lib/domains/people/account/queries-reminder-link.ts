import type { MailLink } from '#domains/mail/render-html-and-text'
import { findPerson } from '#domains/people/person/store'
import { unsubscribeExpiry } from '#domains/people/subscriptions/rules'
import { checkToken, makeToken, readToken, type TokenScope } from '#lib/auth/token'
import { db, type Tx } from '#lib/db/client'
import type { Person } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

// The emailed link to one person's switch for reminders and thank-yous. Emails get forwarded, so it gives nothing else.

/** The signature covers the address, so that a change of address ends the link. */
const tokenScopeOf = (email: string): TokenScope => ({ purpose: 'reminders', subject: email, generation: 0 })

/** Like an unsubscribe link, it must work in an email of any age. */
export function reminderLinkToken({ id, email }: Pick<Person, 'id' | 'email'>): string {
  return makeToken(id, unsubscribeExpiry, tokenScopeOf(email))
}

/** The link in an email's footer. A preview has no `reader`, and leads to Settings. */
export function reminderSwitchLink(reader: Pick<Person, 'id' | 'email'> | null): MailLink {
  const path = reader ? paths.reminders(reminderLinkToken(reader)) : paths.reminderSettings()
  return { label: t('Choose which emails you get'), url: env().siteUrl + path }
}

export async function findPersonOfReminderLink(
  tx: Tx,
  text: string,
  readPerson: typeof findPerson,
): Promise<Person | null> {
  const token = readToken(text)
  const person = token && (await readPerson(tx, token.id))
  if (!person || person.removedAt) return null

  return checkToken(token, tokenScopeOf(person.email), new Date()) === 'good' ? person : null
}

/** Null if the link no longer works. Changes nothing. */
export async function getReminderLinkPageData(text: string): Promise<{ wantsReminders: boolean } | null> {
  const person = await findPersonOfReminderLink(db(), text, findPerson)
  return person && { wantsReminders: person.wantsReminders }
}
