import { expect, it } from 'vitest'
import { restoreBackup } from '#lib/db/backup/restore'
import { db } from '#lib/db/client'
import { backupFileOf } from '#tests/integration/db/released-site'
import { emptyDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { expectRowsOf } from './backup-rows.ts'

// The oldest backup goes through the most migrations. It has its own file so that `npm test` can run it without the others.

it('opens a backup of 0.1.0 with all rows, as a public site', async () => {
  const url = await emptyDatabase()

  await restoreBackup(url, backupFileOf('0.1.0'))

  await expectRowsOf('0.1.0', url)
  await switchDatabase(url)
  expect(await db().site.findMany()).toMatchObject([{ access: 'public', memberDomains: [] }])
})
