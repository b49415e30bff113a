import { expect, it } from 'vitest'
import { db } from '#lib/db/client'
import { openSeasonDatabase } from '#tests/season/open-database'
import { blocksPlans } from '#tests/season/plan-blocks'
import { changedMindsPlans } from '#tests/season/plan-changed-minds'
import { correctionPlans } from '#tests/season/plan-corrections'
import { doorPlans } from '#tests/season/plan-door'
import { emptySeatPlans } from '#tests/season/plan-empty-seat'
import { fewerEmailsPlans } from '#tests/season/plan-fewer-emails'
import { invitationTopicPlans } from '#tests/season/plan-invitation-topic'
import { joinOnlinePlans } from '#tests/season/plan-join-online'
import { nextMonthPlans } from '#tests/season/plan-next-month'
import { postponedPlans } from '#tests/season/plan-postponed'
import { privateTextPlans } from '#tests/season/plan-private-text'
import { roomPlans } from '#tests/season/plan-room'
import { rsvpCodePlans } from '#tests/season/plan-rsvp-code'
import { seriesEndPlans } from '#tests/season/plan-series-end'
import { sharedNotesPlans } from '#tests/season/plan-shared-notes'
import { unpostedTopicPlans } from '#tests/season/plan-unposted-topic'
import { zoneRulePlans } from '#tests/season/plan-zone-rules'
import { playFixedSeason, playSeason, type Report } from '#tests/season/season'
import { userStepKinds } from '#tests/season/step'

// A few seasons. `npm run faults -- --only season --seeds 200` plays more.

/**
 * With `joinOnlinePlans`, `postponedPlans` and `roomPlans`, they have every kind of step, and two have a twin. A change to the plan draws other
 * seasons, and may need other seeds.
 */
const seeds = [20, 40, 41, 42]

const reports: Report[] = []

it.each(seeds)(
  'keeps seats, emails, calendars, boards, notes, secrets and counts right in season %i',
  async (seed) => {
    await openSeasonDatabase()
    const report = await playSeason(seed)
    reports.push(report)
    expect(report.breach, `Season ${seed}:\n${report.history.join('\n')}\n`).toBeNull()
  },
  1_200_000,
)

it('emails a regular who has left, and a subscriber who waited in vain, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(emptySeatPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const readersOf = (kind: string, words: string) =>
    world.people.flatMap(({ name, inbox }) =>
      inbox.filter((mail) => mail.kind === kind && mail.text.includes(words)).map(() => name),
    )
  expect(readersOf('regular-ended', 'Save me a seat every time')).toEqual(['Anaquill'])
  expect(readersOf('event-thanks', 'You were on the waitlist')).toEqual(['Cleoquill'])
}, 300_000)

it('counts who came through the door, and thanks no removed guest, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(doorPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const thanked = await db().rsvp.findMany({ where: { thankedAt: { not: null } } })
  expect(thanked).toMatchObject([{ status: 'going', plusOnes: 1, plusOnesCame: 0 }])
}, 300_000)

it('seats one guest and waitlists another by their codes, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(rsvpCodePlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  expect((await db().rsvp.findMany()).map(({ status }) => status).sort()).toEqual(['going', 'waitlisted'])
}, 300_000)

it('keeps a topic that came under another name until it is posted, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(unpostedTopicPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  expect(await db().topic.count()).toBe(2)
}, 300_000)

it('takes topics from the invitations of a seated and a waiting guest, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(invitationTopicPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  expect(await db().topic.count()).toBe(2)
}, 300_000)

it('renumbers a restored date, and leaves out the vote of a guest who stays away, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(changedMindsPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const titles = world.events.filter(({ seriesDate }) => seriesDate).map(({ title }) => title)
  expect(titles.slice(0, 3)).toEqual([1, 2, 3].map((number) => `Coffee Chat #${number}`))
  expect([await db().vote.count(), await db().participant.count({ where: { hadCanceled: true } })]).toEqual([2, 1])
}, 300_000)

it('lets a guest who waits for the room join online, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(joinOnlinePlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  expect(await db().rsvp.count({ where: { status: 'going', mode: 'online', wantedMode: 'in-person' } })).toBe(1)
  reports.push({ history: world.history, breach: null, succeeded: world.succeeded, compared: 0 })
}, 300_000)

it('prepares the next event on its overview, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(nextMonthPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()
})

it('keeps withdrawn words, a personal link and an erased name out of the notes, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(privateTextPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()
})

it('postpones an event that no one came to, but not after a check-in, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(postponedPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const wereRefused = world.history.flatMap((line, at) =>
    line.includes('moves to a later day') ? [world.history[at + 1]?.includes('would erase who came') === true] : [],
  )
  expect(wereRefused, world.history.join('\n')).toEqual([false, true])
  reports.push({ history: world.history, breach: null, succeeded: world.succeeded, compared: 0 })
}, 300_000)

it('keeps private notes from onlookers, and lets a guest in, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(roomPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  expect(await db().line.count(), world.history.join('\n')).toBe(4)
  reports.push({ history: world.history, breach: null, succeeded: world.succeeded, compared: 0 })
}, 300_000)

it('neither reminds nor thanks a guest who turned that off, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(fewerEmailsPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  for (const kind of ['event-reminder', 'event-thanks'])
    expect(world.people.slice(0, 2).map(({ inbox }) => inbox.some((mail) => mail.kind === kind))).toEqual([false, true])
}, 300_000)

it('resumes a subscription after a block, unless its owner has unsubscribed, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(blocksPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const messages = world.people.map(({ inbox }) => inbox.filter(({ kind }) => kind === 'guest-message').length)
  expect(messages.slice(0, 3)).toEqual([1, 0, 2])
}, 300_000)

it('shares notes, stops, shares them with subscribers and publishes them, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(sharedNotesPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const kinds = ['event-thanks', 'notes-sent', 'notes-to-subscriber', 'notes-link']
  const got = world.people.map(({ inbox }) => inbox.map(({ kind }) => kind).filter((kind) => kinds.includes(kind)))
  expect(got).toEqual([['event-thanks', 'notes-link'], ...Array.from({ length: 6 }, () => ['notes-to-subscriber'])])
}, 300_000)

it('corrects the calendars of guests and a scheduled message after new zone rules, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(zoneRulePlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const corrections = world.people.map(({ inbox }) => inbox.filter(({ kind }) => kind === 'time-corrected').length)
  expect(corrections).toEqual([1, 1, 0, 0, 0, 0, 0])

  // The season ends just after the start, so a message that kept its old time would still wait.
  const messages = world.people.map(({ inbox }) => inbox.filter(({ kind }) => kind === 'guest-message').length)
  expect(messages).toEqual([1, 1, 0, 0, 0, 0, 0])
}, 300_000)

it('opens no date after a series’ end, also after a break, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(seriesEndPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const later = world.events.filter(({ seriesDate, date }) => seriesDate && date > '2031-03-13')
  expect(later).toMatchObject([{ date: '2031-03-20', status: 'cancelled' }])
}, 300_000)

// The invariants would also hold if nothing happened.
it('has played every kind of step in these seasons', () => {
  expect([...userStepKinds].filter((kind) => !reports.some(({ succeeded }) => succeeded.has(kind)))).toEqual([])
  expect(reports.some(({ compared }) => compared > 0)).toBe(true)
  const played = reports.flatMap(({ history }) => history)
  const changes = ['event-changed', 'event-restored', 'invitation-changed']
  for (const kind of ['rsvp-confirmed', 'rsvp-waitlisted', 'event-reminder', 'notes-sent', ...changes])
    expect(played.join('\n')).toContain(`(${kind})`)
  expect(played.join('\n')).toContain('gets “The topics so far')
})

it('emails only the corrected notes, and follows a guest’s new details, in a fixed season', async () => {
  await openSeasonDatabase()
  const { world, error } = await playFixedSeason(correctionPlans)
  expect(error, `${world.history.join('\n')}\n`).toBeNull()

  const withNotes = world.people.flatMap(({ inbox }) => inbox.filter(({ text }) => text.includes('Offices')))
  expect(withNotes.map(({ text }) => text.match(/Keep in touch|Ours|Some are/g))).toEqual([
    ['Keep in touch'],
    ['Keep in touch'],
  ])
  expect(world.people[2]?.inbox.at(-1)?.subject).toContain('seat is saved')
  expect(await db().person.count({ where: { name: 'Cleoquill Lima' } })).toBe(1)
  expect(await db().outgoingMail.count({ where: { kind: 'event-roles-changed' } })).toBe(2)
  expect(await db().outgoingMail.findMany({ where: { kind: 'moderator-deleted' } })).toMatchObject([
    { recipient: world.organizer.email, sentAt: expect.any(Date) },
  ])
}, 300_000)
