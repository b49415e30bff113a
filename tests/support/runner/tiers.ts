/** `npm test` runs the quick tier, and `npm run test:slow` the slow one. */
export type Tier = 'quick' | 'slow'

/** The unit files of the slow tier: those that take long, and those that render into happy-dom. */
export const slowUnitFiles = 'tests/unit/**/*.slow.test.{ts,tsx}'
export const domFiles = 'tests/unit/**/*.dom.test.{ts,tsx}'

/** The integration files of the quick tier. */
export const quickIntegrationFiles = [
  // No seat is sold twice, no one gets past the vote limit, and no email is lost.
  'tests/integration/events/seats-and-waitlist/seats.test.ts',
  'tests/integration/board/write/queue.test.ts',
  'tests/integration/mail/send.test.ts',
  // Who may see names and notes.
  'tests/integration/board/rules/one-privacy.test.ts',
  'tests/integration/notes/record.test.ts',
  // An old backup opens, and the SQL that we write fits the schema.
  'tests/integration/db/old-backup.test.ts',
  'tests/integration/db/raw-statements.test.ts',
]

/** The browser file of the quick tier: a guest's RSVP, and an hour on the board. It has a site of its own. */
export const quickBrowserFile = 'tests/e2e/evening/tour.spec.ts'
