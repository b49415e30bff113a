import { readFileSync } from 'node:fs'
import { rowsOf } from '#tests/support/database/rows'

/** The log of the site for browser tests. */
export const siteLog = 'tests/.results/site.log'

/** The log of the site for tests without a browser. */
export const httpLog = 'tests/.results/site-http.log'

const columns = [
  ['Person', 'email'],
  ['RsvpRequest', 'email'],
  ['SignInRequest', 'email'],
  ['Offer', 'email'],
  ['Report', 'contact'],
  ['OutgoingMail', 'recipient'],
  ['LocalMail', 'recipient'],
] as const

/**
 * The secrets that appear in a site's log, and how many of each kind the database has: without any, an empty result would
 * prove nothing.
 */
export async function secretsIn(
  file: string,
  database: string,
): Promise<{ found: string[]; looked: { addresses: number; tokens: number; codes: number } }> {
  const log = readFileSync(file, 'utf8')
  const list = async (query: string) =>
    (await rowsOf<{ text: string | null }>(database, query)).flatMap(({ text }) => text ?? [])
  const addresses: string[] = []
  for (const [table, name] of columns) addresses.push(...(await list(`SELECT "${name}" AS text FROM "${table}"`)))
  const mails = await list('SELECT text FROM "LocalMail"')
  const inMails = (pattern: RegExp) => mails.flatMap((mail) => [...mail.matchAll(pattern)].map(([, one = '']) => one))
  const tokens = inMails(/\/(?:rsvp|j|seat|sign-in\/link|offer|address)\/([\w.%-]{20,})/g)
  const codes = inMails(/^ {4}(\d{6})$/gm)
  // A reporter's contact is free text, so short values would match any log.
  const secrets = [...new Set([...addresses, ...tokens, ...tokens.map(decodeURIComponent)])]
  const found = [
    ...secrets.filter((secret) => secret.length > 7 && log.includes(secret)),
    ...codes.filter((code) => new RegExp(`(?<![\\w.])${code}(?![\\w.])`).test(log)),
    ...(log.match(/[\w.+-]+@example\.org/g) ?? []),
    // Sessions are encrypted JWTs; other cookies have the data folder's id in their name.
    ...(log.match(/eyJ[\w-]{10,}|quorum-[0-9a-f]{8}-\w+=/g) ?? []),
  ]
  return { found, looked: { addresses: addresses.length, tokens: tokens.length, codes: codes.length } }
}
