import { createHash, hkdfSync } from 'node:crypto'

/** Next derives the ids of server actions from this salt. It is fixed, so forms opened before an upgrade still work. */
export const actionSalt: string = createHash('sha256').update('quorum server actions').digest('base64')

/**
 * The key that encrypts server actions' closures. It comes from the site's secret, so all servers have the same key.
 */
export function deriveServerActionKey(secret: string): string {
  return Buffer.from(hkdfSync('sha256', secret, '', 'quorum server actions', 32)).toString('base64')
}
