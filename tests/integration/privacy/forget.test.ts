import { expect, it } from 'vitest'
import { newBoard } from '#domains/board/model/state'
import { getPublicTopicsOfEvent } from '#domains/board/queries'
import { readBoard } from '#domains/board/store/read'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { enqueueMail } from '#domains/mail/outbox'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { saveProfile, setRole } from '#domains/people/commands'
import { lockOffer, saveFirstOfferEmail } from '#domains/people/offers/store'
import { deleteOwnAccount, deletePersonAsOrganizer } from '#domains/privacy/commands'
import { purgeExpiredData } from '#domains/privacy/purge-expired-data'
import { getAccountDeletionEligibility } from '#domains/privacy/queries'
import { createSite } from '#domains/site/store'
import { type Member, visitor } from '#lib/auth/actor'
import { db, transaction } from '#lib/db/client'
import { newId } from '#lib/ids'
import { run, watch } from '#tests/integration/support/board'
import { aLife, claimOf } from '#tests/integration/support/life'
import { deliver, mailbox, outbox, queued, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { waitingForLocks } from '#tests/integration/support/statements'
import { replay, withoutWords } from '#tests/support/board/replay'
import { aMember, anEvent, aRequest, codeOf, day, fromNow, valued } from '#tests/support/community/factories'
import { databaseUrl } from '#tests/support/database/database'
import { tablesThatHold } from '#tests/support/database/dump'

const leave = (actor: Member, words = false) => deleteOwnAccount(actor, { email: actor.email, words })

it('removes name and address from the whole database, except for the last local mails', async () => {
  const { ana } = await aLife()
  valued(await requestAddressChange(ana, { email: 'anastasia@new.example.org' }))
  await deliver()
  for (const box of [ana.email, 'anastasia@new.example.org'])
    valued(await confirmOrRefuseEmailChange({ token: tokenIn((await mailbox(box))[0], 'address'), action: 'confirm' }))
  await deliver()
  const moved = { ...ana, email: 'anastasia@new.example.org' }
  expect(Object.keys(await tablesThatHold(databaseUrl, 'anastasia')).length).toBeGreaterThan(6)

  valued(await leave(moved))
  expect(await tablesThatHold(databaseUrl, 'anastasia')).toEqual({ 'public."OutgoingMail"': 2 })
  await deliver()
  const last = (await mailbox(moved.email)).map(({ subject }) => subject).sort()
  expect(last).toEqual(['RSVP canceled: Coffee Chat', 'Your data is deleted: Quorum'])
  await db().localMail.deleteMany({ where: { recipient: moved.email } })
  expect(await tablesThatHold(databaseUrl, 'anastasia')).toEqual({})
  expect(await db().auditEntry.count({ where: { actorId: ana.id } })).toBe(0)
  expect(await db().offer.count({ where: { answeredById: ana.id } })).toBe(0)
})

// While delivery records exist, and after the last link between the addresses is gone.
it.each([29, 40])(
  'finds data under an address changed %i days ago: delivery records, offers, reports',
  async (days) => {
    const { ana } = await aLife()
    await db().offer.updateMany({ where: { email: ana.email }, data: { confirmedAt: new Date() } })
    valued(await requestAddressChange(ana, { email: 'anastasia@new.example.org' }))
    await deliver()
    for (const box of [ana.email, 'anastasia@new.example.org'])
      valued(
        await confirmOrRefuseEmailChange({ token: tokenIn((await mailbox(box))[0], 'address'), action: 'confirm' }),
      )
    await deliver()
    const longAgo = { createdAt: fromNow(-days * day) }
    await db().addressChange.updateMany({ data: longAgo })
    await db().outgoingMail.updateMany({ data: longAgo })
    await db().signInRequest.updateMany({ data: longAgo })
    await db().formDraft.updateMany({ data: { expiresAt: new Date() } })
    await purgeExpiredData()
    expect((await db().outgoingMail.count({ where: { recipient: ana.email } })) > 0).toBe(days < 30)

    valued(await leave({ ...ana, email: 'anastasia@new.example.org' }))
    await deliver()
    await db().localMail.deleteMany()
    expect(await tablesThatHold(databaseUrl, 'anastasia')).toEqual({})
  },
)

it('deletes a mail about their offer that is being written at that moment', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Anastasia')]
  const said = { kind: 'host', name: ana.name, email: ana.email, answers: {}, confirmedAt: new Date() }
  const { id } = await db().offer.create({ data: { id: newId(), ...said } })
  let leaving: Promise<unknown> = Promise.resolve()
  // As answerOffer does, up to its commit.
  await transaction(async (tx) => {
    await lockOffer(tx, id)
    leaving = leave(ana)
    await expect.poll(waitingForLocks).toBe(1)
    await saveFirstOfferEmail(tx, id, 'Yes.', olga.id, new Date())
    await enqueueMail(tx, { kind: 'offer-answered', to: ana.email, payload: { offerId: id } })
  })
  await leaving
  expect(await queued()).toEqual([`farewell ${ana.email}`])
})

it('gives the seat to the waitlist, and cancels the calendar entry', async () => {
  const { ana, bo, event } = await aLife()
  const { sequence } = await db().rsvp.findFirstOrThrow({ where: { personId: ana.id } })
  valued(await leave(ana))
  expect(await db().rsvp.findMany({ select: { personId: true, status: true } })).toEqual([
    { personId: bo.id, status: 'going' },
  ])
  await deliver()
  expect((await mailbox(bo.email)).map(({ subject }) => subject)).toContain('You got a seat: Coffee Chat')
  const [notice] = (await mailbox(ana.email)).filter(({ attachments }) => attachments.length > 0)
  const calendar = notice?.attachments[0]?.content ?? ''
  expect(calendar).toContain('METHOD:CANCEL')
  expect(calendar).toContain(`SEQUENCE:${sequence + 1}`)
  expect(calendar).toContain(event.id)
  expect(await outbox('farewell')).toEqual([])
})

it('keeps discussed topics without the name, and updates open pages at once', async () => {
  const { ana, bo, event, topic } = await aLife()
  const reader = await watch(claimOf(bo), event.id)
  const hers = await watch(claimOf(ana), event.id)
  await reader.until(({ event: name }) => name === 'snapshot')
  const { version } = await db().board.findUniqueOrThrow({ where: { id: event.id } })
  valued(await leave(ana))
  await reader.until(({ event: name, id }) => name === 'patch' && id?.startsWith(`${version + 1}.`) === true)
  await hers.until(({ event: name }) => name === 'bye')
  reader.close()
  const found = await readBoard(db(), event.id)
  const board = found?.board ?? newBoard({} as never, 0)
  expect(board.version).toBe(version + 1)
  expect(JSON.stringify([...board.participants.values()])).not.toMatch(/Anastasia/)
  expect(board.topics.get(topic.id)?.title).toBe('Her topic')
  expect([...board.lines.values()].map(({ text }) => text).sort()).toEqual(['Her line', 'His line'])
  expect([...board.ballots.values()].filter((ballot) => ballot.has(topic.id))).toHaveLength(2)
  expect((await getPublicTopicsOfEvent(visitor, event.id))?.topics[0]?.votes).toBe(2)
  const log = await db().boardCommand.findMany({ where: { boardId: event.id }, orderBy: { version: 'asc' } })
  const told = replay(
    board.settings,
    0,
    log.map(({ at, events }) => ({ at: at.getTime(), events: events as never })),
  )
  expect(told.participants).toEqual(withoutWords(board).participants)
  expect(told.ballots).toEqual(board.ballots)
})

it('deletes the text of their topics and notes on request, but not that of others', async () => {
  const { ana, event } = await aLife()
  valued(await leave(ana, true))
  expect(await tablesThatHold(databaseUrl, 'Her topic')).toEqual({})
  expect(await tablesThatHold(databaseUrl, 'Her line')).toEqual({})
  const lines = await db().line.findMany({ where: { boardId: event.id } })
  expect(lines.map(({ text }) => text)).toEqual(['His line'])
  expect((await db().topic.findFirstOrThrow()).title).toBe('Taken back by its author')
})

it('leaves anonymous topics without an author, so that they cannot be linked to signed ones', async () => {
  const [ana, bo, event] = [await aMember('Anastasia'), await aMember('Bo'), await anEvent()]
  const propose = (who: Member, title: string, anonymous = false) =>
    run(claimOf(who), event.id, { type: 'propose', title, ...(anonymous && { anonymous: true as const }) })
  valued(await propose(ana, 'Signed'))
  for (const title of ['One', 'Two']) valued(await propose(ana, title, true))
  valued(await propose(bo, 'His'))
  const topics = () => db().topic.findMany({ where: { boardId: event.id }, orderBy: { position: 'asc' } })
  const [signed, one, two, his] = await topics()
  const edit = { type: 'edit-topic', topicId: one?.id ?? '', title: 'One more', details: '' } as const
  valued(await run(claimOf(ana), event.id, edit))
  const author = signed?.authorId ?? ''
  expect([one?.authorId, two?.authorId]).toEqual([author, author])

  valued(await leave(ana))
  expect((await topics()).map(({ authorId }) => authorId)).toEqual([author, one?.id, two?.id, his?.authorId])
  const log = await db().boardCommand.findMany({ where: { boardId: event.id }, orderBy: { version: 'asc' } })
  const secret = log
    .map((row) => JSON.stringify(row))
    .filter((row) => row.includes(one?.id ?? '') || row.includes(two?.id ?? ''))
  expect(secret).toHaveLength(3)
  expect(secret.join()).not.toContain(author)
  const { board } = (await readBoard(db(), event.id)) ?? {}
  const told = replay(
    board?.settings as never,
    0,
    log.map(({ at, events }) => ({ at: at.getTime(), events: events as never })),
  )
  expect(told.topics).toEqual(board && withoutWords(board).topics)
  expect(told.participants).toEqual(board && withoutWords(board).participants)
})

it('requires a recent sign-in and the typed address', async () => {
  const ana = await aMember('Ana')
  expect(codeOf(await deleteOwnAccount(visitor, { email: ana.email, words: false }))).toBe('sign-in-first')
  expect(codeOf(await deleteOwnAccount(ana, { email: 'bo@example.org', words: false }))).toBe('other-address')
  await db().session.updateMany({ data: { createdAt: fromNow(-16 * 60_000) } })
  expect(codeOf(await leave(ana))).toBe('sign-in-again')
  await db().session.updateMany({ data: { createdAt: fromNow(-14 * 60_000) } })
  expect(codeOf(await leave({ ...ana, sessionId: newId() }))).toBe('sign-in-first')
  expect(await db().person.count()).toBe(1)
  valued(await leave(ana))
  expect(codeOf(await leave(ana))).toBe('sign-in-first')
  expect(await db().person.count()).toBe(0)
})

it('deletes an organizer only once they are a member again', async () => {
  const [olga, ole] = [await aMember('Olga', 'organizer'), await aMember('Ole', 'organizer')]
  expect(codeOf(await leave(olga))).toBe('still-organizer')
  const wish = { personId: olga.id, email: olga.email, words: false }
  expect(codeOf(await deletePersonAsOrganizer(ole, wish))).toBe('still-organizer')

  valued(await setRole(olga, { personId: olga.id, role: 'member' }))
  valued(await leave(olga))
  expect(codeOf(await leave(ole))).toBe('still-organizer')
})

it('keeps an organizer, even if all leave at once', async () => {
  for (let round = 0; round < 5; round++) {
    await db().person.deleteMany()
    const [olga, ole] = [await aMember('Olga', 'organizer'), await aMember('Ole', 'organizer')]
    const done = await Promise.all([leave(olga), leave(ole), setRole(olga, { personId: ole.id, role: 'member' })])
    expect(done.map(codeOf)).toContain('still-organizer')
    expect(await db().person.count({ where: { role: 'organizer' } })).toBe(1)
  }
})

it('lets organizers delete others, and logs it without the name', async () => {
  const { olga, bo, ana } = await aLife()
  const wish = { personId: ana.id, email: ana.email, words: false }
  for (const other of [visitor, bo]) expect(codeOf(await deletePersonAsOrganizer(other, wish))).toBe('organizers-only')
  expect(codeOf(await deletePersonAsOrganizer(olga, { ...wish, personId: olga.id }))).toBe('not-yourself')
  expect(codeOf(await deletePersonAsOrganizer(olga, { ...wish, personId: newId() }))).toBe('no-such-person')
  expect(codeOf(await deletePersonAsOrganizer(olga, { ...wish, email: bo.email }))).toBe('other-address')
  const done = await Promise.all([deletePersonAsOrganizer(olga, wish), deletePersonAsOrganizer(olga, wish)])
  expect(done.map(codeOf).sort()).toEqual(['no-such-person', 'ok'])
  await deliver()
  await db().localMail.deleteMany()
  expect(await tablesThatHold(databaseUrl, 'anastasia')).toEqual({})
  const entries = await db().auditEntry.findMany({ where: { act: 'person-forgotten' } })
  expect(entries).toMatchObject([{ actorId: olga.id, subjectId: ana.id, detail: {} }])
  await db().person.update({ where: { id: olga.id }, data: { role: 'member' } })
  expect(codeOf(await deletePersonAsOrganizer(olga, { personId: bo.id, email: bo.email, words: false }))).toBe(
    'organizers-only',
  )
})

it('leaves no data behind during concurrent activity', async () => {
  for (let round = 0; round < 5; round++) {
    const ana = await aMember('Anastasia')
    const [event, other] = [await anEvent(), await anEvent()]
    const { link } = await aRequest(event, ana.email)
    const confirm = () => actByRsvpLink(visitor, link, { action: 'confirm', name: 'Anastasia', topic: 'Tea' }, 'a test')
    const propose = (boardId: string) => run(claimOf(ana), boardId, { type: 'propose', title: 'Tea' })
    await Promise.all([
      leave(ana),
      confirm(),
      rsvpAsMember(ana, event.id),
      propose(event.id),
      propose(other.id),
      saveProfile(ana, { name: 'Anastasia' }),
      requestAddressChange(ana, { email: 'anastasia@new.example.org' }),
    ])
    expect(codeOf(await leave(ana))).toBe('sign-in-first')
    await deliver()
    await db().localMail.deleteMany()
    expect(await tablesThatHold(databaseUrl, 'anastasia')).toEqual({})
  }
})

it("leaves no ids or hashes that could link a person's actions", async () => {
  const [ana, bo] = [await aMember('Anastasia'), await aMember('Bo')]
  const event = await anEvent()
  for (const who of [ana, bo])
    valued(await run(claimOf(who), event.id, { type: 'propose', title: `Tea of ${who.name}` }))
  const log = () => db().boardCommand.findMany({ where: { boardId: event.id }, orderBy: { version: 'asc' } })
  const before = await log()
  expect(codeOf(await leave(ana, true))).toBe('ok')
  const after = (await log()).slice(0, before.length)
  expect(JSON.stringify(after)).not.toContain(ana.id)
  expect(JSON.stringify(after)).toContain(bo.id)
  const same = after.map(({ bodyHash }, at) => bodyHash === before[at]?.bodyHash)
  const mine = before.map(({ participantId }) => participantId === before[0]?.participantId)
  expect(same).toEqual(mine.map((one) => !one))
  expect(await db().auditEntry.findMany({ where: { act: 'person-forgotten' } })).toMatchObject([
    { actorId: null, subjectId: ana.id },
  ])
})

it('removes the site’s contact address with the account that it belongs to', async () => {
  const [ana, bo] = [await aMember('Ana'), await aMember('Bo')]
  await createSite(db(), { name: 'Tea Club', stage: 'ready', contactEmail: ana.email })
  valued(await leave(bo))
  expect(await db().site.findMany()).toMatchObject([{ contactEmail: ana.email, revision: 0 }])
  expect((await getAccountDeletionEligibility(ana)).isContact).toBe(true)
  valued(await leave(ana))
  // A settings form that is still open can't bring the address back unnoticed.
  expect(await db().site.findMany()).toMatchObject([{ contactEmail: null, revision: 1 }])
})
