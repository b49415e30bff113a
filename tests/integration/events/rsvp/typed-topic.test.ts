import { afterAll, describe, expect, it } from 'vitest'
import { POST as linkRoute } from '#app/api/rsvps/[token]/route'
import { getSentTopic } from '#domains/board/queries-sent-topic'
import { approveGuest } from '#domains/events/guests/commands'
import { getOwnRsvpPath, getRsvpLinkPageData } from '#domains/events/pages/queries'
import { browserKeyOf } from '#domains/events/rsvp/code'
import { rsvpAsMember } from '#domains/events/rsvp/commands'
import { getSentRsvpForm } from '#domains/events/rsvp/sent-form'
import { rsvpActionBody } from '#domains/events/schema'
import { createBoardIfMissing } from '#domains/site/store-create-board'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Event, Prisma } from '#lib/db/generated/client'
import { env } from '#lib/env'
import { identifyBrowser } from '#lib/http/browser-identity'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { readSentTopic } from '#lib/http/sent-topic'
import { accepted, run } from '#tests/integration/support/board'
import { postForm } from '#tests/integration/support/forms'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { runDueJobs } from '#tests/support/community/due-jobs'
import { aMember, anEvent, aRequest, codeOf, linkOf, rsvpsOf, valued } from '#tests/support/community/factories'

afterAll(closeRateLimiters)

const email = 'ana@example.org'
const press = (link: string, values: object, actor: Actor = visitor) =>
  actByRsvpLink(actor, link, rsvpActionBody.parse(values), 'a test')
const confirm = async (link: string, values: object = {}, actor?: Actor) =>
  valued(await press(link, { action: 'confirm', ...values }, actor))
const save = async (link: string, values: object, actor?: Actor) =>
  valued(await press(link, { action: 'change', ...values }, actor))
const ask = async (event: Event, topic: string, name = 'Ana') => (await aRequest(event, email, { name, topic })).link

const inFields = async (link: string, actor: Actor = visitor, browser: string | null = null) =>
  valued(await getRsvpLinkPageData(actor, link, browser)).unpostedTopics

async function onBoard(): Promise<string[]> {
  const topics = await db().topic.findMany({ where: { status: { not: 'removed' } }, orderBy: { position: 'asc' } })
  return topics.map(({ title }) => title)
}

async function changeBoard({ id }: Event, data: Prisma.BoardUpdateInput): Promise<void> {
  await createBoardIfMissing(db(), id, true)
  await db().board.update({ where: { id }, data: { ...data, version: { increment: 1 } } })
}

async function aSeat(event: Event, address = email): Promise<string> {
  const { link } = await aRequest(event, address)
  await confirm(link)
  return link
}

describe('Confirm', () => {
  it('offers the topic of an earlier form under that name, unless the same browser has replaced it', async () => {
    const event = await anEvent()
    await ask(event, 'From the laptop')
    await ask(event, 'By someone else', 'Eve')
    for (const topic of ['Laeses', 'Leases']) await ask(event, topic)
    await db().rsvpRequest.updateMany({ where: { topic: { in: ['Laeses', 'Leases'] } }, data: { browser: 'phone' } })
    const { id } = await db().rsvpRequest.findFirstOrThrow({ where: { topic: 'Leases' } })
    const link = linkOf(event, id, email)

    await confirm(link)
    expect([await onBoard(), await inFields(link)]).toEqual([['Leases'], ['From the laptop']])
  })

  it('posts the request’s topic, unless its field was emptied', async () => {
    const event = await anEvent()
    const [kept, emptied] = [await ask(event, 'Leases'), await ask(event, 'Clocks')]
    await confirm(kept)
    await confirm(emptied, { topic: '' })

    expect([await onBoard(), await inFields(kept)]).toEqual([['Leases'], []])
  })

  it('keeps the topics of a signed-out organizer for every link, until she posts or drops them', async () => {
    const [ana, event] = [await aMember('Ana', 'organizer'), await anEvent()]
    valued(await rsvpAsMember(ana, event.id))
    for (const topic of ['Leases', 'Clocks', 'Leases']) await confirm(await ask(event, topic))
    const later = linkOf(event, (await db().rsvp.findFirstOrThrow()).id, email)
    expect([await onBoard(), await inFields(later)]).toEqual([[], ['Leases', 'Clocks']])
    expect(codeOf(await press(later, { action: 'change', replaces: 'Leases' }))).toBe('sign-in-for-that')

    for (const _ of ['lost', 'again']) await save(later, { replaces: 'Leases', topic: 'Leases, again' }, ana)
    expect([await onBoard(), await inFields(later)]).toEqual([['Leases, again'], ['Clocks']])

    await save(later, { replaces: 'Clocks', topic: '' }, ana)
    expect([await onBoard(), await inFields(later)]).toEqual([['Leases, again'], []])
  })

  it('keeps a topic that came under another name, also while the RSVP is canceled', async () => {
    const event = await anEvent()
    await confirm(await ask(event, 'Leases', 'Ana Lim'))
    const link = await ask(event, 'Clocks')
    await confirm(link)
    valued(await press(link, { action: 'cancel' }))
    await confirm(await ask(event, 'Fences', 'Ana Lim'))
    expect([await onBoard(), await inFields(link)]).toEqual([['Leases', 'Fences'], ['Clocks']])

    await save(link, { topic: 'Clocks' })
    expect([await onBoard(), await inFields(link)]).toEqual([['Leases', 'Fences', 'Clocks'], []])
  })

  it.each([
    ['board-locked', { locked: true }],
    ['not-proposing', { proposing: false }],
    ['board-closed', { stage: 'closed', phase: 'closed', closedAt: new Date() }],
  ] as const)('saves the seat and keeps the corrected topic where the board says %s', async (code, change) => {
    const event = await anEvent()
    const token = await ask(event, 'Laeses')
    await changeBoard(event, change)
    const answer = await postForm(
      linkRoute,
      { action: 'confirm', topic: 'Leases' },
      { params: { token }, asJson: true },
    )

    expect(await answer.json()).toEqual({ done: 'confirm', topicRefused: code })
    expect(await rsvpsOf(event)).toMatchObject([{ status: 'going' }])
    expect([await onBoard(), await inFields(token)]).toEqual([[], ['Leases']])
  })

  it('leaves the sender’s form with the topic as it was typed', async () => {
    const event = await anEvent()
    const link = await ask(event, 'Leases')
    await db().rsvpRequest.updateMany({ data: { browser: browserKeyOf('sender') } })
    await confirm(link, { topic: 'Clocks' })

    expect(await getSentRsvpForm(event.id, 'sender')).toMatchObject({ topic: 'Leases' })
  })
})

it('offers a fourth held topic in a field, and those that the board refuses after the approval', async () => {
  const event = await anEvent({ approves: true })
  for (const topic of ['One', 'Two', 'Three']) await confirm(await ask(event, topic))
  const link = await ask(event, 'Four')
  await confirm(link)
  expect(await inFields(link)).toEqual(['Four'])

  await changeBoard(event, { locked: true })
  const { personId } = await db().rsvp.findFirstOrThrow()
  valued(await approveGuest(await aMember('Olga', 'organizer'), event.id, personId))
  await runDueJobs()
  expect(await inFields(link)).toEqual(['One', 'Two', 'Three', 'Four'])

  await changeBoard(event, { locked: false })
  await save(link, { replaces: 'Two', topic: 'Two' })
  expect([await onBoard(), await inFields(link)]).toEqual([['Two'], ['One', 'Three', 'Four']])
})

describe('Save', () => {
  it.each([false, true])('posts a topic once, however often it is sent (Chatham House: %s)', async (chathamHouse) => {
    const link = await aSeat(await anEvent({ chathamHouse }))
    await Promise.all([1, 2, 3].map(() => save(link, { topic: 'Leases' })))

    expect(await onBoard()).toEqual(['Leases'])
  })

  it('posts a withdrawn topic again, but not one that was reworded', async () => {
    const [ana, event] = [await aMember('Ana'), await anEvent()]
    const claim = { sessionId: ana.sessionId, guest: null }
    const link = await ask(event, 'Leases')
    await confirm(link, {}, ana)
    const { id: topicId } = await db().topic.findFirstOrThrow()
    accepted(await run(claim, event.id, { type: 'edit-topic', topicId, title: 'Leases?', details: '' }))
    await save(link, { topic: 'Leases' }, ana)
    expect(await onBoard()).toEqual(['Leases?'])

    accepted(await run(claim, event.id, { type: 'withdraw-topic', topicId }))
    for (const _ of ['lost', 'again']) await save(link, { topic: 'Leases' }, ana)
    expect(await onBoard()).toEqual(['Leases'])
  })

  it('shows its sender a personal link as the board has it', async () => {
    const event = await anEvent()
    const token = await aSeat(event)
    const browser = identifyBrowser(null)
    const sent = { action: 'change', topic: `See /rsvp/${token}` }
    await postForm(linkRoute, sent, { params: { token }, cookie: browser.cookie?.split(';')[0] ?? '' })

    const title = `See ${env().siteUrl}/events/${event.slug}`
    const shown = await getSentTopic({ event, email }, await readSentTopic(browser.hash, token))
    expect([await onBoard(), shown]).toEqual([[title], { title, isOnBoard: true }])
  })
})

describe('under the Chatham House Rule', () => {
  it.each([
    [{}, 1],
    [{ hidden: true }, 2],
    [{ title: 'Reworded' }, 2],
  ])('a title that is sent again does the same with its author’s link as with another: %o', async (data, count) => {
    for (const sender of ['author', 'other'] as const) {
      const event = await anEvent({ chathamHouse: true })
      const links = { author: await aSeat(event), other: await aSeat(event, 'bo@example.org') }
      await db().person.updateMany({ data: { hasSignedIn: false } })
      await save(links.author, { topic: 'Naps' })
      await db().topic.updateMany({ data: { ...data, details: '' } })
      await changeBoard(event, {})
      await save(links[sender], { topic: 'Naps' })

      expect(await db().topic.count({ where: { boardId: event.id } }), sender).toBe(count)
    }
  })

  it('only its signed-in author, and the browser that sent it, read a kept topic', async () => {
    const [ana, event] = [await aMember('Ana', 'organizer'), await anEvent({ chathamHouse: true })]
    const link = await ask(event, 'Naps')
    await db().rsvpRequest.updateMany({ data: { browser: browserKeyOf('sender') } })
    await confirm(link)

    expect([await inFields(link), await inFields(link, visitor, 'other')]).toEqual([[null], [null]])
    expect([await inFields(link, ana), await inFields(link, visitor, 'sender')]).toEqual([['Naps'], ['Naps']])
  })
})

it('leads only the signed-in owner from a request’s id to its link', async () => {
  const [ana, eve] = [await aMember('Ana'), await aMember('Eve', 'organizer')]
  const { request } = await aRequest(await anEvent(), email)
  const token = (await getOwnRsvpPath(ana, request.id))?.replace('/rsvp/', '') ?? ''

  expect(valued(await getRsvpLinkPageData(ana, token))).toMatchObject({ id: request.id, state: 'unconfirmed' })
  for (const actor of [eve, visitor]) expect(await getOwnRsvpPath(actor, request.id)).toBeNull()
})
