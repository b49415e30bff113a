import { afterAll, describe, expect, it } from 'vitest'
import { POST as seatRoute } from '#app/api/invitations/[token]/route'
import { POST as topicRoute } from '#app/api/invitations/[token]/topic/route'
import { readClaim } from '#domains/board/context/guest-cookie'
import { guestTopics } from '#domains/board/guest-topics'
import { getMayProposeFromInvitation } from '#domains/board/invitation-topic'
import { getBoard } from '#domains/board/queries'
import { getSentTopic } from '#domains/board/queries-sent-topic'
import { approveGuest } from '#domains/events/guests/commands'
import { invitationToken } from '#domains/events/invitations/mail'
import { readEventById } from '#domains/events/lists/store'
import { postPendingRsvpTopics } from '#domains/events/seats-and-waitlist/pending-topics'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import type { Event, Prisma } from '#lib/db/generated/client'
import { browserHashOf } from '#lib/http/browser-identity'
import { readDraft } from '#lib/http/form-drafts'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { readSentTopic } from '#lib/http/sent-topic'
import { newId } from '#lib/ids'
import { aGuest, aTopic, stranger } from '#tests/integration/support/board'
import { postForm } from '#tests/integration/support/forms'
import { aMember, anEvent, fromNow, hour, valued } from '#tests/support/community/factories'

afterAll(closeRateLimiters)

const email = 'ana@example.org'
const title = 'Node.js vs. <Deno>…'
const live = () => ({ startsAt: fromNow(-0.25 * hour), endsAt: fromNow(hour) })
const topicTitles = async () => (await db().topic.findMany()).map((topic) => topic.title)

async function anInvitation(change: Parameters<typeof anEvent>[0] = {}) {
  const event = await anEvent(change)
  const agreed = { source: 'home', askedAt: new Date(), confirmedAt: new Date() }
  const subscription = await db().subscription.create({ data: { id: newId(), email, name: 'Ana', ...agreed } })
  return { event, token: invitationToken(event, subscription) }
}

/** A browser on the invitation's page. It keeps its cookies. */
function aBrowser({ event, token }: { event: Event; token: string }, guestEmail = email) {
  const jar = new Map<string, string>()
  const cookies = () => [...jar.values()].join('; ')
  const claim = () => readClaim(cookies(), event.id)
  const keep = (line: string) => jar.set(line.slice(0, line.indexOf('=')), line.slice(0, line.indexOf(';')))

  async function send(route: typeof topicRoute, values: Record<string, string>) {
    const answer = await postForm(route, values, { params: { token }, cookie: cookies() })
    answer.headers.getSetCookie().forEach(keep)
    return new URL(answer.headers.get('location') ?? '', 'http://here').searchParams.get('draft') ?? undefined
  }

  return {
    keep,
    claim,
    saveSeat: (formId = newId()) => send(seatRoute, { formId }),
    sentTopic: async () =>
      getSentTopic({ event, email: guestEmail }, await readSentTopic(browserHashOf(cookies()), token)),
    async isAsked() {
      const view = await readEventById(event.id)
      const sender = { claim: await claim(), email: guestEmail, browser: browserHashOf(cookies()) }
      return view !== null && getMayProposeFromInvitation(sender, view)
    },
    /** Returns the text and the code of a refusal, or null. */
    async propose(topic = title, id = '') {
      const draftId = await send(topicRoute, { id, topic })
      const draft = await readDraft(browserHashOf(cookies()), 'invitation-topic', draftId)
      return draft && [draft.values.topic, draft.failure?.code]
    },
  }
}

async function aSeatedGuest(change: Parameters<typeof anEvent>[0] = {}) {
  const invitation = await anInvitation(change)
  const ana = aBrowser(invitation)
  await ana.saveSeat()
  return { ...invitation, ana }
}

async function changeBoard(event: Event, data: Prisma.BoardUpdateInput) {
  await createBoardIfMissing(db(), event.id, true)
  await db().board.update({ where: { id: event.id }, data })
}

it('asks the browser that saved the seat without opening the board, and makes the topic its own', async () => {
  const { event, ana } = await aSeatedGuest()
  expect(await ana.isAsked()).toBe(true)
  expect(await db().board.count()).toBe(0)

  const id = newId()
  expect([await ana.propose(title, id), await ana.propose(title, id)]).toEqual([null, null])

  expect(await topicTitles()).toEqual([title])
  expect(await ana.sentTopic()).toEqual({ title, isOnBoard: true })
  expect(valued(await getBoard(await ana.claim(), event.id)).me).toMatchObject({ name: 'Ana', topics: [id] })
})

it('takes a topic once from a form that is sent again, and anew once it was withdrawn', async () => {
  const { ana } = await aSeatedGuest()
  expect([await ana.propose(), await ana.propose(), await topicTitles()]).toEqual([null, null, [title]])

  await db().topic.updateMany({ data: { status: 'removed' } })
  expect([await ana.propose(), await ana.propose(), await topicTitles()]).toEqual([null, null, [title, title]])
  expect(await ana.sentTopic()).toEqual({ title, isOnBoard: true })
})

it.each([{ status: 'removed' }, { status: 'merged' }, { hidden: true }] as const)(
  'no longer shows the topic that was sent once it is %o',
  async (data) => {
    const { event, ana } = await aSeatedGuest()
    await ana.propose()
    const other = await aTopic(await aGuest(event.id, 'Cy'), event.id)
    const merged = data.status === 'merged' && { mergedInto: other }
    await db().topic.updateMany({ where: { title }, data: { ...data, ...merged } })

    expect(await ana.sentTopic()).toBeNull()
  },
)

it('says that a topic is on the board only once the approval has put it there', async () => {
  const { event, ana } = await aSeatedGuest({ approves: true })
  await ana.propose()
  const { id, personId } = await db().rsvp.findFirstOrThrow()
  valued(await approveGuest(await aMember('Olga', 'organizer'), event.id, personId))
  expect(await ana.sentTopic()).toEqual({ title, isOnBoard: false })

  await postPendingRsvpTopics(id, guestTopics)
  expect(await ana.sentTopic()).toEqual({ title, isOnBoard: true })
})

it('takes no topic from another browser with the invitation, and shows it none', async () => {
  const { ana, ...invitation } = await aSeatedGuest()
  await ana.propose()
  const forwarded = aBrowser(invitation)
  await forwarded.saveSeat()

  expect(await forwarded.isAsked()).toBe(false)
  expect(await forwarded.sentTopic()).toBeNull()
  expect(await forwarded.propose('Mine')).toEqual(['Mine', 'not-joined'])
  expect(await topicTitles()).toEqual([title])
})

it('asks a browser that sends the same form again because the first answer was lost', async () => {
  const invitation = await anInvitation()
  const formId = newId()
  await aBrowser(invitation).saveSeat(formId)
  const withoutCookies = aBrowser(invitation)
  await withoutCookies.saveSeat(formId)

  expect(await withoutCookies.isAsked()).toBe(true)
})

it('proposes in the name of a member who opens someone else’s invitation', async () => {
  const member = await aMember('Bo')
  const bo = aBrowser(await anInvitation(), member.email)
  bo.keep(await sessionCookie(member.sessionId))
  await bo.saveSeat()

  expect(await bo.isAsked()).toBe(true)
  expect(await bo.propose()).toBeNull()
  expect(await db().participant.findMany({ select: { personId: true } })).toEqual([{ personId: member.id }])
})

it.each([
  ['guests-not-allowed', { admission: 'members' }],
  ['rsvps-only', { admission: 'rsvps' }],
  ['code-needed', { admission: 'code' }],
  ['board-locked', { locked: true }],
  ['not-proposing', { proposing: false }],
] as const)('doesn’t ask, and gives a text back, where the board says %s', async (code, change) => {
  const { event, ana } = await aSeatedGuest()
  await changeBoard(event, change)

  expect(await ana.isAsked()).toBe(false)
  expect(await ana.propose()).toEqual([title, code])
  expect([await db().topic.count(), await db().participant.count()]).toEqual([0, 0])
  expect(await ana.sentTopic()).toBeNull()
})

it('wants a sign-in from a guest who moderates', async () => {
  const { event, ana } = await aSeatedGuest()
  const { id: personId } = await db().person.findUniqueOrThrow({ where: { email } })
  await db().eventModerator.create({ data: { eventId: event.id, personId } })

  expect(await ana.isAsked()).toBe(false)
  expect(await ana.propose()).toEqual([title, 'sign-in-needed'])
})

it('gives back a text that is too long', async () => {
  const { ana } = await aSeatedGuest()
  const long = 'x'.repeat(141)

  expect(await ana.propose(long)).toEqual([long, 'invalid'])
})

it('says so if a corrected text comes after the first is on the board', async () => {
  const { ana } = await aSeatedGuest()
  const id = newId()
  await ana.propose('Laeses', id)

  expect(await ana.propose('Leases', id)).toEqual(['Leases', 'already-proposed'])
  expect(await topicTitles()).toEqual(['Laeses'])
})

it('does nothing if the optional field is empty', async () => {
  const { ana } = await aSeatedGuest()

  expect([await ana.propose(' '), await ana.sentTopic(), await topicTitles()]).toEqual([null, null, []])
})

it('keeps the topic off the board until the RSVP is approved', async () => {
  const { ana } = await aSeatedGuest({ approves: true })
  expect(await ana.isAsked()).toBe(true)
  expect(await ana.propose()).toBeNull()
  expect([await db().topic.count(), await db().participant.count()]).toEqual([0, 0])

  const [rsvp] = await db().rsvp.updateManyAndReturn({ data: { awaitsApproval: false, status: 'going' } })
  await postPendingRsvpTopics(rsvp?.id ?? '', guestTopics)
  expect(await topicTitles()).toEqual([title])
})

describe('under the Chatham House Rule', () => {
  it('adds no one to the list of people before the event', async () => {
    const { event, ana } = await aSeatedGuest({ chathamHouse: true })

    expect(await ana.propose()).toBeNull()
    expect(valued(await getBoard(stranger, event.id))).toMatchObject({ topics: [{ title }], counts: { people: 0 } })
  })

  it('doesn’t join and propose at once during the event, as it does without the rule', async () => {
    const { event, ana } = await aSeatedGuest(live())
    expect(await ana.isAsked()).toBe(true)

    await db().event.update({ where: { id: event.id }, data: { chathamHouse: true } })
    expect(await ana.isAsked()).toBe(false)
    expect(await ana.propose()).toEqual([title, 'join-first'])
    expect(await db().participant.count()).toBe(0)
  })
})
