import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, it, vi } from 'vitest'
import { announceEvent, queueAnnouncementMails, startAllDueAnnouncements } from '#domains/events/invitations/commands'
import { getAnnouncementState } from '#domains/events/invitations/queries'
import { queueMessageMails, saveOrSendMessage } from '#domains/events/messages/commands'
import { holdAfterRestore } from '#domains/events/messages/hold-after-restore'
import { getMessages } from '#domains/events/messages/queries'
import { getStillHeldItems } from '#domains/events/messages/queries-held'
import { messageBody } from '#domains/events/messages/schema'
import { resendFailedMails, sendTestMail } from '#domains/mail/commands'
import { getDailyLimit, setEmailsPerDay } from '#domains/mail/daily-limit'
import { seedEmptySite } from '#domains/sample/seed'
import { workers } from '#domains/wire'
import type { Member } from '#lib/auth/actor'
import { restoreBackup } from '#lib/db/backup/restore'
import { saveBackup } from '#lib/db/backup/save-and-rotate'
import { db } from '#lib/db/client'
import { env } from '#lib/env'
import { newId } from '#lib/ids'
import { aRestoredBackup } from '#tests/integration/db/released-site'
import { mailbox } from '#tests/integration/support/mails'
import { migratedDatabase, switchDatabase } from '#tests/integration/support/other-database'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, day, fromNow, valued } from '#tests/support/community/factories'

let folder: string
let olga: Member

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorum-restore-'))
  olga = await aMember('Olga', 'organizer')
  const at = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  await db().subscription.createMany({
    data: ['ana', 'bo', 'cy'].map((name) => ({ id: newId(), email: `${name}@example.org`, ...at })),
  })

  return async () => {
    vi.unstubAllEnvs()
    await rm(folder, { recursive: true })
  }
})

/** Restores a live site's backup of this moment, and returns what the command would list. */
async function restore() {
  vi.stubEnv('SITE_URL', 'https://meet.example.org')
  const { file } = await saveBackup(folder, env().directUrl)
  const url = await migratedDatabase()
  await restoreBackup(url, file)
  await switchDatabase(url)

  return holdAfterRestore()
}

/** What the worker does in its first minutes. */
async function start(until?: Date): Promise<void> {
  await holdAfterRestore()
  await startAllDueAnnouncements()
  await runDueJobs(until)
}

async function send(subject: string, change: object = {}): Promise<string> {
  const text = { id: newId(), eventId: newId(), subject, markdown: 'News.' }
  const message = messageBody.parse({ ...text, subscribers: true, intent: 'send', ...change })
  valued(await saveOrSendMessage(olga, { ...message, eventId: null }))
  return message.id
}

async function readersOf(subject: string): Promise<string[]> {
  const mails = await db().localMail.findMany({ where: { subject: { contains: subject } } })

  return mails.flatMap(({ recipient }) => (recipient === olga.email ? [] : recipient.split('@', 1))).sort()
}

async function deliverTo(recipient: string): Promise<void> {
  const { id } = await db().outgoingMail.findFirstOrThrow({ where: { recipient, sentAt: null } })
  await workers['send-mail']({ mailId: id }, { attempt: 1, last: false })
}

const statesOfMessages = async () =>
  Object.fromEntries((await getMessages(olga, null)).map(({ subject, state }) => [subject, state]))

const notice = async () => (await mailbox(olga.email)).find(({ subject }) => subject.startsWith('Restored'))?.text

it('makes overdue messages drafts, also those that fall due before the start, and sends other emails', async () => {
  const overdue = await send('Spring plans')
  const tomorrow = await send('Summer plans', { date: '2098-01-01', time: '12:00' })
  await send('Autumn plans', { date: '2099-01-01', time: '12:00' })
  valued(await sendTestMail(olga))

  expect(await restore()).toMatchObject([{ kind: 'message', title: 'Spring plans', waiting: 0 }])
  await db().guestMessage.update({ where: { id: tomorrow }, data: { sendAt: fromNow(-1_000) } })
  await start(new Date('2098-06-01'))

  expect(await readersOf('plans')).toEqual([])
  expect(await statesOfMessages()).toEqual({
    'Spring plans': 'draft',
    'Summer plans': 'draft',
    'Autumn plans': 'scheduled',
  })
  expect(await db().outgoingMail.findMany({ where: { kind: 'test' } })).toMatchObject([{ sentAt: expect.any(Date) }])
  expect(await notice()).toMatch(new RegExp(`Spring plans.*draft.*${overdue}.*Summer plans`, 's'))
  expect(await notice()).not.toContain('Autumn')

  // A later start holds nothing.
  await send('Spring plans', { id: overdue, revision: 2 })
  await start()
  expect(await readersOf('plans')).toEqual(['ana', 'bo', 'cy'])
})

it('holds the rest of what was half sent, and one press sends it to the others only', async () => {
  const id = await send('Spring plans')
  await queueMessageMails(id)
  await deliverTo('ana@example.org')
  // As if the job had not got to its next batch.
  await db().outgoingMail.deleteMany({ where: { recipient: 'cy@example.org' } })
  await db().guestMessage.update({ where: { id }, data: { reached: 'bo@example.org', finishedAt: null, mailed: 2 } })
  const event = await anEvent({ title: 'Raft night' })
  valued(await announceEvent(olga, event.id))

  expect(await restore()).toMatchObject([
    { kind: 'message', title: 'Spring plans', waiting: 2 },
    { kind: 'invitation', title: 'Raft night', waiting: 3 },
  ])
  await start()

  expect([await readersOf('Spring plans'), await readersOf('Raft night')]).toEqual([['ana'], []])
  expect(await notice()).toMatch(/Spring plans.*2 emails.*Raft night.*3 emails/s)

  await db().subscription.update({ where: { email: 'bo@example.org' }, data: { endedAt: new Date() } })
  valued(await resendFailedMails(olga))
  await runDueJobs()
  expect([await readersOf('Spring plans'), await readersOf('Raft night')]).toEqual([
    ['ana', 'cy'],
    ['ana', 'cy'],
  ])
})

it('holds an invitation that waits for the daily limit, which still applies after the press', async () => {
  await seedEmptySite('Tea')
  valued(await setEmailsPerDay(olga, 2))
  const event = await anEvent({ title: 'Raft night' })
  valued(await announceEvent(olga, event.id))
  await queueAnnouncementMails(event.id)
  await runDueJobs()
  const before = await readersOf('Raft night')
  expect(before).toHaveLength(1)

  expect(await restore()).toMatchObject([{ kind: 'invitation', waiting: 2 }])
  await start()
  expect(await getDailyLimit(olga)).toMatchObject({ held: 0 })

  valued(await resendFailedMails(olga))
  await runDueJobs()
  expect(await readersOf('Raft night')).toEqual(before)

  valued(await setEmailsPerDay(olga, 'no-limit'))
  await runDueJobs()
  expect(await readersOf('Raft night')).toEqual(['ana', 'bo', 'cy'])
})

it('puts an automatic invitation on hold only if it is overdue', async () => {
  const told = { inviteDays: 7, inviteNoticeAt: fromNow(-day) }
  const overdue = await anEvent({ title: 'Raft night', startsAt: fromNow(6 * day), ...told })
  const later = await anEvent({ title: 'Picnic', startsAt: fromNow(8 * day), ...told })
  const stateOf = async (id: string) =>
    getAnnouncementState(olga, await db().event.findUniqueOrThrow({ where: { id } }))

  expect(await restore()).toMatchObject([{ kind: 'invitation', title: 'Raft night', waiting: 0 }])
  await start()

  expect(await readersOf('Raft night')).toEqual([])
  expect(await stateOf(overdue.id)).toMatchObject({ state: 'open', held: true })
  expect(await stateOf(later.id)).toMatchObject({ state: 'open', sendsAt: expect.any(Date) })
  expect(await notice()).toMatch(new RegExp(`Raft night.*on hold.*${overdue.id}/announce`, 's'))
  expect(await notice()).not.toContain('nothing to redo')

  valued(await announceEvent(olga, overdue.id))
  await runDueJobs()
  expect(await readersOf('Raft night')).toEqual(['ana', 'bo', 'cy'])
})

it('shows organizers what is held, until it is sent or its event begins', async () => {
  const told = { startsAt: fromNow(6 * day), inviteDays: 7, inviteNoticeAt: fromNow(-day) }
  const raft = await anEvent({ title: 'Raft night', ...told })
  const picnic = await anEvent({ title: 'Picnic', ...told })
  const id = await send('Spring plans')
  const shownTo = async (actor: Member) => (await getStillHeldItems(actor)).map(({ title }) => title).sort()
  expect(await shownTo(olga)).toEqual([])

  await restore()
  await start()
  expect(await shownTo(olga)).toEqual(['Picnic', 'Raft night', 'Spring plans'])
  expect(await shownTo(await aMember('Mia'))).toEqual([])

  valued(await announceEvent(olga, raft.id))
  await db().event.update({ where: { id: picnic.id }, data: { startsAt: new Date() } })
  expect(await shownTo(olga)).toEqual(['Spring plans'])

  await send('Spring plans', { id, revision: 2 })
  expect(await shownTo(olga)).toEqual([])
})

it('holds the invitations in a backup of 0.11.0, which is restored in local mode', async () => {
  await switchDatabase(await aRestoredBackup('0.11.0'))
  const otto = await aMember('Otto', 'organizer')
  valued(await setEmailsPerDay(otto, 'no-limit'))

  expect(await holdAfterRestore()).toContainEqual(expect.objectContaining({ title: 'Slow post', waiting: 18 }))
  await runDueJobs()
  expect(await mailbox('sue@example.org')).toEqual([])

  valued(await resendFailedMails(otto))
  await runDueJobs()
  expect(await mailbox('sue@example.org')).toMatchObject([{ subject: expect.stringMatching(/invited.*Slow post/i) }])
})
