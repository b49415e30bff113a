import { describe, expect, it } from 'vitest'
import { setRole } from '#domains/people/commands'
import { getAuditLog } from '#domains/site/audit-log'
import { type Member, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { importsOf, readSources } from '#tests/architecture/files'
import { placeOf } from '#tests/architecture/imports'
import { type Case, organizeCommands } from '#tests/integration/support/organize-commands'
import { aMember, codeOf, valued } from '#tests/support/community/factories'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('a webhook did not take a message')

const entries = () => db().auditEntry.findMany({ orderBy: [{ at: 'asc' }, { id: 'asc' }] })

describe.each(Object.entries(organizeCommands))('%s', (_name, make: () => Promise<Case>) => {
  it('adds one entry to the audit log, and none if it refuses', async () => {
    const olga = await aMember('Olga', 'organizer')
    const { run, act, subjectId, again } = await make()
    const stranger = await aMember('Sam')
    await db().auditEntry.deleteMany()

    expect(codeOf(await run(stranger))).not.toBe('ok')
    expect(codeOf(await run(visitor))).not.toBe('ok')
    expect(await entries()).toEqual([])

    expect(codeOf(await run(olga))).toBe('ok')
    expect(await entries()).toMatchObject([{ actorId: olga.id, act, subjectId }])

    const second = await run(olga)
    expect(codeOf(second)).toBe(again.split(',')[0])
    expect(await entries()).toHaveLength(again === 'ok, again' ? 2 : 1)
  })
})

it('covers every command that the Organize pages call', () => {
  const actions = readSources().filter(({ path }) => /^app\/organize\/.*\/?actions\.ts$/.test(path))
  const called = actions.flatMap((source) =>
    importsOf(source).flatMap(({ target, names }) => {
      const kind = placeOf(target)?.room
      // A small subject has its queries in the same file.
      if (kind === 'subject') return names.filter((name) => !/^(?:get|count)[A-Z]/.test(name))
      return kind === 'commands' ? names : []
    }),
  )
  expect(called.length).toBeGreaterThan(10)
  // These change nothing that readers see. The save that follows them is logged.
  const beforeSaving = ['autosaveText', 'listLinkSuggestions', 'previewText', 'readEventForm', 'uploadPicture']
  // The first only hides a hint for organizers. The second calls `createSeries`, which is logged.
  // The third calls `announceEvent` and `saveOrSendMessage`; topics-message.test.ts checks their entries.
  const unlogged = [...beforeSaving, 'hideSetupChecklist', 'previewOrCreateSeries', 'sendTopicsMessage']
  // It only reads, for the question before `deleteEntries`.
  unlogged.push('countDeletion')
  // Like an autosave, it stores a text for its author alone.
  unlogged.push('keepTypedAsVersion')
  expect([...new Set(called)].filter((name) => !Object.hasOwn(organizeCommands, name)).sort()).toEqual(unlogged.sort())
})

async function someEntries(olga: Member, count: number): Promise<void> {
  const mia = await aMember('Mia')
  for (let turn = 0; turn < count; turn++)
    valued(await setRole(olga, { personId: mia.id, role: turn % 2 ? 'member' : 'organizer' }))
}

it('can be read by organizers only, by page and kind of subject', async () => {
  const olga = await aMember('Olga', 'organizer')
  await someEntries(olga, 52)
  const wish = { subject: null, page: 1 }
  for (const actor of [visitor, await aMember('Sam')])
    expect(await getAuditLog(actor, wish)).toMatchObject({ failure: { code: 'organizers-only' } })

  const first = valued(await getAuditLog(olga, wish))
  expect(first).toMatchObject({ page: 1, pages: 2, total: 52 })
  expect(first.rows).toHaveLength(50)
  expect(first.rows[0]).toMatchObject({ act: 'role-changed', title: 'Mia', by: { kind: 'person', name: 'Olga' } })
  expect(valued(await getAuditLog(olga, { subject: 'person', page: 99 }))).toMatchObject({ page: 2, rows: [{}, {}] })
  expect(valued(await getAuditLog(olga, { subject: 'event', page: 1 }))).toMatchObject({ rows: [], total: 0, pages: 1 })
})

it('shows current names, and none of deleted people', async () => {
  const olga = await aMember('Olga', 'organizer')
  await someEntries(olga, 1)
  await db().person.update({ where: { id: olga.id }, data: { name: 'Olga Other' } })
  const page = () => getAuditLog(olga, { subject: null, page: 1 }).then(valued)
  expect((await page()).rows[0]).toMatchObject({ by: { kind: 'person', name: 'Olga Other' } })
  await db().person.deleteMany()
  expect((await page()).rows[0]).toMatchObject({ by: { kind: 'gone' }, title: null })
})
