import { onTestFinished } from 'vitest'
import { query } from '#tests/support/database/dump'

/** Deletes rows when the running test ends, so that later files find the sample as it was. The last call goes first. */
export function deleteAfterTest(table: string, value: string, column = 'id'): void {
  onTestFinished(async () => {
    await query(`DELETE FROM "${table}" WHERE "${column}" = $1`, value)
  })
}
