import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import sharp from 'sharp'
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest'
import { sendTestMail } from '#domains/mail/commands'
import { chooseSetupLanguage, getSetupFormData, setUpCommunity } from '#domains/sample/community-setup'
import { scheduleUpcomingSampleEvents } from '#domains/sample/schedule-upcoming-events'
import { seedEmptySite } from '#domains/sample/seed'
import { getSetupChecklist, hideSetupChecklist } from '#domains/sample/setup-checklist'
import { getSite, getSiteTexts } from '#domains/site/queries'
import { type Actor, visitor } from '#lib/auth/actor'
import { setBackupSaver } from '#lib/db/backup/process-backup-saver'
import { saveBackup } from '#lib/db/backup/save-and-rotate'
import { db } from '#lib/db/client'
import { env, setEnv } from '#lib/env'
import { newId } from '#lib/ids'
import { entries } from '#prisma/seed/entries'
import { guestNames, people } from '#prisma/seed/people'
import { resources } from '#prisma/seed/resources'
import { openSample } from '#tests/integration/support/filled-sites'
import { deliver, jobs } from '#tests/integration/support/mails'
import { aPaper } from '#tests/integration/support/mentions'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'
import { allowLog } from '#tests/support/runner/strict-log'

allowLog('could not back up the sample')

const form = {
  name: 'Tea Chat',
  ownName: 'Tara',
  email: 'tara@example.org',
  timeZone: 'Asia/Kolkata',
  isContact: false,
  keepsLibrary: false,
  logo: new Uint8Array(),
}
const start = (actor: Actor, local: boolean, change: Partial<Parameters<typeof setUpCommunity>[1]> = {}) =>
  setUpCommunity(actor, { ...form, ...change }, { local, userAgent: '' })

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-welcome-'))
  setBackupSaver({ folder, save: (before) => saveBackup(folder, env().databaseUrl, before) })
})
afterEach(() => rmSync(folder, { recursive: true }))

it('lets only the organizer set up a site in production, once', async () => {
  const organizer = await aMember('Organizer', 'organizer')
  for (const other of [visitor, await aMember('Sam')]) expect(codeOf(await start(other, false))).toBe('organizers-only')
  expect(valued(await start(organizer, false))).toEqual({ sessionId: null })
  expect(await db().person.findMany({ where: { role: 'organizer' } })).toMatchObject([
    { email: organizer.email, name: 'Tara' },
  ])
  expect(await getSite()).toMatchObject({ name: 'Tea Chat', hosts: 'Tara', timeZone: 'Asia/Kolkata' })
  expect((await getSiteTexts()).format.markdown).toContain('Lean Coffee')
  expect(codeOf(await start(organizer, true))).toBe('already-started')
})

it('lets only the organizer switch the language of the setup form, and only before the setup', async () => {
  const organizer = await aMember('Organizer', 'organizer')
  for (const other of [visitor, await aMember('Sam')])
    expect(codeOf(await chooseSetupLanguage(other, 'de-DE', false))).toBe('organizers-only')
  valued(await chooseSetupLanguage(organizer, 'de-DE', false))
  expect(await getSite()).toMatchObject({ language: 'de-DE', stage: 'empty' })
  expect(valued(await getSetupFormData(organizer, false)).name).toBe('')
  valued(await start(organizer, false))
  expect((await getSiteTexts()).about.markdown).toContain('We meet to talk')
  expect(codeOf(await chooseSetupLanguage(organizer, 'de-DE', true))).toBe('already-started')
})

it('makes the founder’s address the contact if they agree', async () => {
  const organizer = await aMember('Organizer', 'organizer')
  valued(await start(organizer, false, { isContact: true }))
  expect((await getSite()).contactEmail).toBe(organizer.email)
})

it('makes one first organizer of a local site that has only a name', async () => {
  await seedEmptySite('Tea')
  expect(valued(await getSetupFormData(visitor, true))).toEqual({ name: 'Tea', organizer: null, backupFolder: null })
  const both = await Promise.all([start(visitor, true), start(visitor, true, { email: 'other@example.org' })])
  expect(both.map(codeOf).toSorted()).toEqual(['already-started', 'ok'])
  expect([await db().person.count({ where: { role: 'organizer' } }), await db().session.count()]).toEqual([1, 1])
})

it('keeps the time of the last backup, and makes the next one due', async () => {
  await openSample()
  const madeAt = new Date()
  await db().backupState.create({ data: { madeAt, dueAt: new Date(Date.now() + 86_400_000) } })
  valued(await start(visitor, true))
  expect(await db().backupState.findMany({ where: { dueAt: { lte: new Date() } } })).toMatchObject([{ madeAt }])
})

it('replaces the sample after a backup, and does not bring it back', async () => {
  await openSample()
  await scheduleUpcomingSampleEvents()
  valued(await sendTestMail(await aMember('Olga', 'organizer')))
  await db().site.updateMany({ data: { logoVersion: 4 } })
  const logo = await sharp({ create: { width: 9, height: 9, channels: 3, background: 'red' } })
    .png()
    .toBuffer()
  valued(await start(visitor, true, { logo: Uint8Array.from(logo) }))

  const [backup = ''] = globSync(join(folder, '*-before-own-community.backup.gz'))
  expect(gunzipSync(readFileSync(backup)).toString()).toContain('ines@example.org')
  expect(await db().person.findMany()).toMatchObject([{ email: form.email, role: 'organizer' }])
  expect([await db().event.count(), await db().resource.count(), await db().outgoingMail.count()]).toEqual([0, 0, 0])
  expect(await jobs()).toEqual([])
  expect(await getSite()).toMatchObject({ tagline: '', contactEmail: null, logoVersion: 5 })

  await anEvent({ slug: '2023-04-06-coffee-chat-01', status: 'draft' })
  await scheduleUpcomingSampleEvents()
  expect(await db().series.count()).toBe(0)
})

it.each(['en-US', 'de-DE'] as const)(
  'keeps the library on request, without people or meetings: %s',
  async (language) => {
    await openSample()
    const tags = await db().tag.findMany({ orderBy: { key: 'asc' } })
    await aPaper('Added while trying')
    valued(await start(visitor, true, { keepsLibrary: true, language }))

    expect([await db().resource.count(), await db().entry.count()]).toEqual([resources.length, entries.length])
    expect(await db().tag.findMany({ orderBy: { key: 'asc' } })).toMatchObject(
      tags.map(({ name, definition, uses }) => ({ name, definition, uses, stage: null })),
    )
    expect([await db().person.count(), await db().event.count()]).toEqual([1, 0])
    expect(await db().resource.count({ where: { meetingCount: { gt: 0 } } })).toBe(0)

    const [stored] = await db().$queryRaw<{ text: string }[]>`
    SELECT concat((SELECT json_agg(r) FROM "Resource" r), (SELECT json_agg(e) FROM "Entry" e),
                  (SELECT json_agg(v) FROM "TextVersion" v), (SELECT json_agg(s) FROM "SearchItem" s)) AS "text"`
    const names = [...people.map(({ name }) => name), ...guestNames]
    expect(names.filter((name) => stored?.text.includes(name))).toEqual([])
    expect(
      stored?.text.match(/\bour (first|event|table|organizer|argument)|of us\b|a member\b|came up|\(\/notes/gi),
    ).toBeNull()
  },
)

it('adds no library to a site that had no sample', async () => {
  valued(await start(visitor, true, { keepsLibrary: true }))
  expect(await db().resource.count()).toBe(0)
})

it('keeps the sample for other machines, after bad input, and if the backup fails', async () => {
  await openSample()
  expect(codeOf(await start(await aMember('Olga', 'organizer'), false))).toBe('already-started')
  expect(codeOf(await start(visitor, true, { email: '' }))).toBe('invalid')
  expect(codeOf(await start(visitor, true, { logo: Uint8Array.of(1, 2, 3) }))).toBe('not-a-logo')
  rmSync(folder, { recursive: true })
  writeFileSync(folder, '')
  expect(await start(visitor, true)).toMatchObject({ failure: { message: expect.stringContaining('is not a folder') } })
  expect([(await getSite()).stage, await db().event.count()]).toEqual(['sample', 15])
})

it('checks off the first steps until an organizer hides them', async () => {
  const olga = await aMember('Olga', 'organizer')
  valued(await start(olga, false))
  valued(await sendTestMail(olga))
  await anEvent({ startsAt: new Date('2023-04-06T01:00Z'), endsAt: new Date('2023-04-06T02:00Z') })
  expect(await getSetupChecklist(olga)).toEqual({ event: false, people: false, email: false })
  await deliver()
  await anEvent()
  const now = new Date()
  await db().subscription.create({
    data: { id: newId(), email: 'sam@example.org', source: 'home', askedAt: now, confirmedAt: now },
  })
  expect(codeOf(await hideSetupChecklist(visitor))).toBe('organizers-only')
  expect(await getSetupChecklist(visitor)).toBeNull()
  expect(await getSetupChecklist(olga)).toEqual({ event: true, people: true, email: true })
  valued(await hideSetupChecklist(olga))
  expect(await getSetupChecklist(olga)).toBeNull()
})

it('ends the first steps with an invitation, but only on a site that is online', async () => {
  const olga = await aMember('Olga', 'organizer')
  valued(await start(olga, false))
  await db().announcement.create({ data: { eventId: (await anEvent()).id, mailed: 1 } })
  expect(await getSetupChecklist(olga)).not.toBeNull()

  const local = env()
  onTestFinished(() => setEnv(local))
  setEnv({ ...local, mode: 'production' })
  expect(await getSetupChecklist(olga)).toBeNull()
})
