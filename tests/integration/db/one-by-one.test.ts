import { expect, it, onTestFinished } from 'vitest'
import { db, type Tx, transaction } from '#lib/db/client'
import { emptyDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { anEvent } from '#tests/support/community/factories'

it('runs queries of a transaction one at a time, without a warning from pg', async () => {
  const said: string[] = []
  const hear = ({ message }: Error) => said.push(message)
  process.on('warning', hear)
  onTestFinished(() => void process.off('warning', hear))
  await anEvent()
  const select = { moderators: true, board: true, notes: true, rsvps: true, requests: true }
  const [inside] = await transaction((tx) => tx.event.findMany({ select }))
  const [outside] = await db().event.findMany({ select })
  expect(inside).toEqual(outside)
  // Warnings are emitted on a later tick.
  await new Promise((told) => setImmediate(told))
  expect(said).toEqual([])
})

it('continues after a failed query', async () => {
  const both = transaction(async (tx) => {
    const wrong = tx.$queryRaw`SELECT nothing`
    const right = tx.$queryRaw`SELECT 1`
    await Promise.all([wrong, right])
  })
  await expect(both).rejects.toThrow(/nothing/)
  expect(await transaction((tx) => tx.$queryRaw`SELECT 1 AS one`)).toEqual([{ one: 1 }])
})

it('runs transactions as READ COMMITTED whatever the default is, unless they ask for more', async () => {
  await switchDatabase(`${await emptyDatabase()}?options=-c%20default_transaction_isolation%3Dserializable`)
  const level = (tx: Tx) => tx.$queryRaw`SELECT current_setting('transaction_isolation') AS level`
  expect(await level(db())).toEqual([{ level: 'serializable' }])
  expect(await transaction(level)).toEqual([{ level: 'read committed' }])
  expect(await db().$transaction(level, { isolationLevel: 'RepeatableRead' })).toEqual([{ level: 'repeatable read' }])
})
