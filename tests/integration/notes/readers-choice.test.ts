import { zipSync } from 'fflate'
import { describe, expect, it } from 'vitest'
import { importFile } from '#domains/import/run/commands'
import { publishNotes, saveNotes, shareNotes, startNotes, unpublishNotes } from '#domains/notes/editing/commands'
import { runNotesAction } from '#domains/notes/editing/commands-api'
import { upsertManyNotes } from '#domains/notes/editing/commands-with-history'
import { getLastChoiceOfReaders } from '#domains/notes/editing/readers-choice'
import { markNotesUnpublished } from '#domains/notes/store'
import { seedEmptySite } from '#domains/sample/seed'
import { saveSiteSettings } from '#domains/site/commands'
import { siteSettings } from '#domains/site/schema'
import { createSite } from '#domains/site/store'
import type { Member } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { env } from '#lib/env'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { exported, type Files } from '#tests/integration/support/community'
import { stopSharing } from '#tests/integration/support/notes'
import { aMember, anEvent, day, fromNow, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'
import { pastSeriesRow } from '#tests/support/database/series-row'

const aSeries = async () => ({ seriesId: (await db().series.create({ data: pastSeriesRow() })).id })

const aPastEvent = (change: Parameters<typeof anEvent>[0] = {}) =>
  anEvent({ startsAt: fromNow(-2 * day), endsAt: fromNow(-day), ...change })

async function anOrganizer() {
  const olga = await aMember('Olga', 'organizer')

  async function chooses(command: typeof shareNotes, change: Parameters<typeof anEvent>[0] = {}) {
    const { id } = await aPastEvent(change)
    valued(await startNotes(olga, id))
    valued(await command(olga, id, { markdown: '## Tea', revision: 0 }))
    return id
  }
  const isOffered = async (change: Parameters<typeof anEvent>[0] = {}) =>
    getLastChoiceOfReaders(olga, (await aPastEvent(change)).id)

  return { olga, chooses, isOffered }
}

it('offers the last choice, but not at first, under the Chatham House Rule, or after notes were taken back', async () => {
  const { olga, chooses, isOffered } = await anOrganizer()
  expect(await isOffered()).toBeNull()

  await chooses(shareNotes)
  expect(await isOffered()).toBe('share')

  const published = await chooses(publishNotes)
  expect(await isOffered()).toBe('publish')
  expect(await isOffered({ chathamHouse: true })).toBeNull()

  valued(await unpublishNotes(olga, published, null))
  expect(await isOffered()).toBeNull()
  await db().event.delete({ where: { id: published } })
  expect(await isOffered()).toBeNull()
})

it('keeps each series apart, and the events without one', async () => {
  const { chooses, isOffered } = await anOrganizer()
  const [open, closed] = [await aSeries(), await aSeries()]
  await chooses(publishNotes, open)
  expect([await isOffered(open), await isOffered(closed), await isOffered()]).toEqual(['publish', null, null])

  await chooses(shareNotes, closed)
  await chooses(publishNotes)
  expect([await isOffered(open), await isOffered(closed), await isOffered()]).toEqual(['publish', 'share', 'publish'])
})

it('takes neither an import, a deletion nor a correction for a choice', async () => {
  const { olga, chooses, isOffered } = await anOrganizer()
  const published = await chooses(publishNotes)
  await db().event.delete({ where: { id: await chooses(shareNotes) } })
  const imported = { eventId: (await aPastEvent()).id, text: renderMarkdownOrThrow('## Old'), publishedAt: new Date() }
  await transaction((tx) => upsertManyNotes(tx, [imported]))
  expect(await isOffered()).toBe('share')

  valued(await publishNotes(olga, published, { markdown: '## Green tea', revision: 1 }))
  expect(await isOffered()).toBeNull()
})

it('offers nothing after the site’s access has changed, even back', async () => {
  const { olga, chooses, isOffered } = await anOrganizer()
  await createSite(db(), { name: 'Tea Club', stage: 'ready' })
  const setAccess = async (access: 'public' | 'members') => {
    const { revision } = await db().site.findFirstOrThrow()
    valued(await saveSiteSettings(olga, siteSettings.parse({ name: 'Tea Club', timeZone: 'UTC', revision, access })))
  }
  await chooses(publishNotes)
  await setAccess('public')
  expect(await isOffered()).toBe('publish')

  await setAccess('members')
  expect(await isOffered()).toBeNull()
  await setAccess('public')
  expect(await isOffered()).toBeNull()
})

describe('notes that had readers', () => {
  it.each<[string, typeof shareNotes, (olga: Member, id: string) => Promise<unknown>]>([
    ['Stop sharing', shareNotes, stopSharing],
    ['Unpublish', publishNotes, (olga, id) => unpublishNotes(olga, id, null)],
    ['a program ended their link', shareNotes, (olga, id) => runNotesAction(olga, id, { action: 'unpublish' })],
    ['the site unpublished them', publishNotes, (_, id) => markNotesUnpublished(db(), id, new Date())],
  ])('start with no choice after %s, whatever was chosen since', async (_, command, takeBack) => {
    const { olga, chooses, isOffered } = await anOrganizer()
    const id = await chooses(command)
    await takeBack(olga, id)
    // The audit log is kept for a year.
    await db().auditEntry.deleteMany()
    await chooses(publishNotes)

    expect([await getLastChoiceOfReaders(olga, id), await isOffered()]).toEqual([null, 'publish'])
  })

  /** What is offered for shared notes and for a plain draft, once both have moved to a site that publishes its notes. */
  async function offeredAfterMove(change: (files: Files) => void = () => {}) {
    await seedEmptySite('Tea')
    const before = await anOrganizer()
    const ids = [await before.chooses(shareNotes), await before.chooses(saveNotes)]
    const files = await exported()
    change(files)

    await resetDatabase(env().databaseUrl)
    await seedEmptySite('A new site')
    const { olga, chooses } = await anOrganizer()
    valued(await importFile(null, { name: 'export.zip', bytes: Buffer.from(zipSync(Object.fromEntries(files))) }, {}))
    await chooses(publishNotes)
    return Promise.all(ids.map((id) => getLastChoiceOfReaders(olga, id)))
  }

  it('start with no choice after an export and an import', async () => {
    expect(await offeredAfterMove()).toEqual([null, 'publish'])
  })

  it('may be any draft of an export that doesn’t tell', async () => {
    const withoutField = (files: Files) => {
      for (const [path, bytes] of files)
        if (path.endsWith('/notes.json')) files.set(path, Buffer.from(`${bytes}`.replaceAll(/,"heldBack":\w+/g, '')))
    }
    expect(await offeredAfterMove(withoutField)).toEqual([null, null])
  })
})
