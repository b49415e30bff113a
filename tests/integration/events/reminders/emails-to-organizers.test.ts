import { describe, expect, it } from 'vitest'
import { cancelEvent, deleteDraft, publishEvent, restoreEvent, unpublishEvent } from '#domains/events/edit/commands'
import { announceEvent } from '#domains/events/invitations/commands'
import { sendDueInvitationsAndReminders } from '#domains/events/reminders/commands'
import { getIsOwnFirstEvent } from '#domains/events/roles/queries'
import { cancelRsvpAsMember, rsvpAsMember } from '#domains/events/rsvp/commands'
import { createSeries, editSeries } from '#domains/events/series/commands'
import { getToDos } from '#domains/organize/organizer-to-dos'
import { setRole } from '#domains/people/commands'
import { setOwnSubscription } from '#domains/people/subscriptions/commands'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { invitations } from '#tests/integration/support/invitations'
import { mailbox } from '#tests/integration/support/mails'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, codeOf, day, fromNow, hour, valued } from '#tests/support/community/factories'
import { seriesInput } from '#tests/support/community/series'

const startingIn = (ms: number) => ({ startsAt: fromNow(ms), endsAt: fromNow(ms + hour) })
const move = (id: string, ms: number) => db().event.update({ where: { id }, data: startingIn(ms) })

/** Runs the periodic job in two workers at once, and sends its emails. */
async function runWorkers(): Promise<void> {
  await Promise.all([sendDueInvitationsAndReminders(), sendDueInvitationsAndReminders()])
  await runDueJobs()
}

const subjectsOf = async ({ email }: { email: string }) =>
  (await mailbox(email)).reverse().map(({ subject }) => subject.split(':')[0])

async function calendarOf({ email }: { email: string }): Promise<string[]> {
  const own = (await invitations(email)).filter(({ uid }) => String(uid).startsWith('organizer-'))
  return own.map(({ method, sequence }) => `${method} ${sequence}`)
}

async function publishedByOlga(change: Parameters<typeof anEvent>[0] = {}) {
  const [olga, omar] = [await aMember('Olga', 'organizer'), await aMember('Omar', 'organizer')]
  const { id } = await anEvent({ ...startingIn(20 * day), status: 'draft', ...change })
  valued(await publishEvent(olga, id))
  await runWorkers()
  return { olga, omar, id }
}

describe('an organizer’s own event', () => {
  it('sends its publisher an invite and the day’s reminder, and takes no seat', async () => {
    const { olga, omar, id } = await publishedByOlga()
    await db().outgoingMail.updateMany({ data: { createdAt: fromNow(-19 * day) } })
    for (const left of [6 * day, 20 * hour, 19 * hour, hour / 2]) {
      await move(id, left)
      await runWorkers()
    }
    expect(await subjectsOf(olga)).toEqual(['You’re organizing', 'Coming up'])
    expect([await subjectsOf(omar), await db().rsvp.count()]).toEqual([[], 0])
  })

  it('offers practice until they have run one', async () => {
    const { olga, omar, id } = await publishedByOlga()
    const { id: second } = await anEvent({ ...startingIn(50 * day), status: 'draft' })
    valued(await publishEvent(olga, second))
    await runWorkers()

    const offers = (await mailbox(olga.email)).reverse().map(({ text }) => /Practice first:\s+\S+\/practice/.test(text))
    expect(offers).toEqual([true, false])
    expect([await getIsOwnFirstEvent(olga, id), await getIsOwnFirstEvent(omar, id)]).toEqual([true, false])

    // She wasn't there, as with the past dates of a series that she took over.
    await move(id, -day)
    expect(await getIsOwnFirstEvent(olga, second)).toBe(true)

    await createBoardIfMissing(db(), id, true)
    await db().participant.create({
      data: { id: newId(), boardId: id, personId: olga.id, name: 'Olga', joinedAt: fromNow(-day) },
    })
    expect(await getIsOwnFirstEvent(olga, second)).toBe(false)
  })

  it('offers no practice to someone who has moderated before', async () => {
    const { olga, id } = await publishedByOlga()
    const { id: boardId } = await anEvent(startingIn(-day))
    const by = newId()
    await createBoardIfMissing(db(), boardId, true)
    await db().participant.create({
      data: { id: by, boardId, personId: olga.id, name: 'Olga', joinedAt: fromNow(-day) },
    })
    expect(await getIsOwnFirstEvent(olga, id)).toBe(true)

    await db().boardAct.create({
      data: { id: newId(), boardId, by, position: 1, kind: 'set-phase', at: fromNow(-day) },
    })
    expect(await getIsOwnFirstEvent(olga, id)).toBe(false)
  })

  it('leaves the calendar when it is canceled or deleted, and returns when it is restored', async () => {
    const { olga, omar, id } = await publishedByOlga()
    valued(await cancelEvent(omar, id, 'Snow'))
    await runWorkers()
    valued(await restoreEvent(omar, id))
    await runWorkers()
    valued(await unpublishEvent(omar, id))
    valued(await deleteDraft(omar, id))
    await runWorkers()
    expect(await calendarOf(olga)).toEqual(['REQUEST 0', 'CANCEL 1', 'REQUEST 2', 'CANCEL 3'])
  })

  it('moves to the calendar of their successor', async () => {
    const { olga, omar } = await publishedByOlga()
    const handover = { successorId: omar.id, hosts: 'Omar', contactEmail: omar.email, revision: 0 }
    valued(await setRole(olga, { personId: olga.id, role: 'member', handover }))
    await runWorkers()
    expect([await calendarOf(olga), await calendarOf(omar)]).toEqual([['REQUEST 0', 'CANCEL 1'], ['REQUEST 0']])
  })

  it('is in the calendar once, with or without a seat', async () => {
    const { olga, id } = await publishedByOlga()
    valued(await rsvpAsMember(olga, id))
    await runWorkers()
    valued(await cancelRsvpAsMember(olga, id))
    await runWorkers()
    expect(await calendarOf(olga)).toEqual(['REQUEST 0', 'CANCEL 1', 'REQUEST 2'])
  })

  it('invites the owner of a series to its next event, and follows another organizer’s edit', async () => {
    const [olga, omar] = [await aMember('Olga', 'organizer'), await aMember('Omar', 'organizer')]
    const { id } = valued(await createSeries(olga, seriesInput({ ahead: '3' })))
    await runWorkers()
    const { revision } = await db().series.findFirstOrThrow()
    valued(await editSeries(omar, id, revision, seriesInput({ ahead: '3', startTime: '08:00' })))
    await runWorkers()
    expect([await calendarOf(olga), await calendarOf(omar)]).toEqual([['REQUEST 0', 'REQUEST 1'], []])
    const next = await db().event.findFirstOrThrow({ orderBy: { startsAt: 'asc' } })
    expect((await invitations(olga.email)).at(-1)?.start).toEqual(next.startsAt)
  })
})

describe('before an automatic invitation', () => {
  async function scheduled() {
    const ana = await aMember('Ana')
    valued(await setOwnSubscription(ana, 'on'))
    return { ana, ...(await publishedByOlga({ inviteDays: 10 })) }
  }

  it('the organizer is told once, and can hold it', async () => {
    const { ana, olga, omar, id } = await scheduled()
    await move(id, 12 * day - hour)
    await runWorkers()
    await runWorkers()
    expect([await subjectsOf(olga), await subjectsOf(omar)]).toEqual([
      ['You’re organizing', 'We’re about to invite 1 subscriber'],
      [],
    ])
    valued(await announceEvent(olga, id, { action: 'hold' }))
    await db().event.updateMany({ data: { ...startingIn(9 * day), inviteNoticeAt: fromNow(-3 * day) } })
    await runWorkers()
    expect(await subjectsOf(ana)).toEqual([])
    expect(await getToDos(olga)).toMatchObject([{ kind: 'announce', eventId: id }])
    valued(await announceEvent(olga, id, { action: 'resume' }))
    await runWorkers()
    expect(await subjectsOf(ana)).toEqual(['You’re invited'])
    expect(codeOf(await announceEvent(olga, id, { action: 'hold' }))).toBe('already-sent')
  })

  it('a late notice leaves three hours, and goes to all organizers if the event has none', async () => {
    const { ana, omar, id } = await scheduled()
    await db().owner.deleteMany()
    await move(id, 9 * day)
    await runWorkers()
    expect([await subjectsOf(omar), await subjectsOf(ana)]).toEqual([['We’re about to invite 1 subscriber'], []])
    await db().event.updateMany({ data: { inviteNoticeAt: fromNow(-3 * hour) } })
    await runWorkers()
    expect(await subjectsOf(ana)).toEqual(['You’re invited'])
  })
})
