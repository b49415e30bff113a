import { zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { getBoard } from '#domains/board/queries'
import { getBoardExportFile } from '#domains/export/queries'
import { importFile } from '#domains/import/run/commands'
import { seedEmptySite } from '#domains/sample/seed'
import { env } from '#lib/env'
import { accepted, aGuest, aMember, aTopic, run } from '#tests/integration/support/board'
import { asText, exported } from '#tests/integration/support/community'
import { anEvent, fromNow, hour } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'

it('keeps others’ notes below the topics of someone who was removed with their texts, also through an import', async () => {
  await seedEmptySite('Tea')
  const { id } = await anEvent({ startsAt: fromNow(-hour), endsAt: fromNow(hour) })
  const { claim: host } = await aMember('Olga', 'organizer')
  const trent = await aGuest(id, 'Trent')
  const topicId = await aTopic(trent, id, 'UNLISTED title')
  accepted(await run(trent, id, { type: 'edit-topic', topicId, title: 'UNLISTED title', details: 'UNLISTED details' }))
  const mergedId = await aTopic(host, id, 'A bigger room')
  await aTopic(trent, id, 'UNLISTED without notes')
  accepted(await run(trent, id, { type: 'add-line', topicId, kind: 'note', text: 'UNLISTED note' }))
  accepted(await run(host, id, { type: 'add-line', topicId: mergedId, kind: 'note', text: 'The library is free' }))
  accepted(await run(host, id, { type: 'merge-topics', topicId: mergedId, intoId: topicId }))
  accepted(await run(host, id, { type: 'add-line', topicId, kind: 'decision', text: 'We move in May' }))
  accepted(await run(host, id, { type: 'remove-participant', participantId: trent.guest ?? '', words: true }))

  const files = await exported()
  for (const text of [JSON.stringify(asText(files)), accepted(await getBoardExportFile(host, id, 'json')).text]) {
    expect(text).not.toContain('UNLISTED')
    for (const kept of ['A bigger room', 'The library is free', 'We move in May']) expect(text).toContain(kept)
  }

  await resetDatabase(env().databaseUrl)
  await seedEmptySite('A new site')
  accepted(await importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, {}))

  const { topics, lines } = accepted(await getBoard((await aMember('Omar', 'organizer')).claim, id))
  expect(topics).toMatchObject([{ title: 'Hidden by a moderator', hidden: true, merged: [{ title: 'A bigger room' }] }])
  expect(lines.map(({ text }) => text)).toEqual(['The library is free', 'We move in May'])
})
