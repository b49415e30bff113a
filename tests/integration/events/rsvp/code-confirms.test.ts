import { afterAll, describe, expect, it } from 'vitest'
import { POST as codeRoute } from '#app/api/events/[slug]/rsvps/code/route'
import { POST as formRoute } from '#app/api/events/[slug]/rsvps/route'
import { POST as linkRoute } from '#app/api/rsvps/[token]/route'
import { getSentTopic } from '#domains/board/queries-sent-topic'
import { getRememberedSeat } from '#domains/events/rsvp/remembered-seat'
import { getSentRsvpForm } from '#domains/events/rsvp/sent-form'
import { visitor } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { identifyBrowser } from '#lib/http/browser-identity'
import { hasCodeCookie } from '#lib/http/code-cookie'
import { readDraft } from '#lib/http/form-drafts'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { readSentTopic } from '#lib/http/sent-topic'
import { hourMs } from '#lib/time/lengths'
import { accepted, aGuest, aTopic, run } from '#tests/integration/support/board'
import { changeAddress } from '#tests/integration/support/change-address'
import { postForm, postFormAsPerson } from '#tests/integration/support/forms'
import { codeIn, deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aPerson, aRequest, rsvpsOf, valued } from '#tests/support/community/factories'

afterAll(closeRateLimiters)

const email = 'ana@example.org'
const withoutFlags = (cookie: string | null | undefined) => cookie?.split(';')[0] ?? ''
const confirm = async (token: string) => valued(await actByRsvpLink(visitor, token, { action: 'confirm' }, 'a test'))
const changeEvent = (event: Event, data: object) => db().event.update({ where: { id: event.id }, data })
const rsvpOfAna = () => db().rsvp.findFirst({ where: { person: { email } }, include: { person: true } })
const topicTitles = async () => (await db().topic.findMany()).map(({ title }) => title)

/** A browser that keeps its cookies. */
function aBrowser() {
  const { hash, cookie } = identifyBrowser(null)
  const jar = new Map<string, string>()
  const keep = (line: string | null) => {
    const [name = '', value = ''] = withoutFlags(line).split('=')
    if (value) jar.set(name, value)
    else jar.delete(name)
  }
  const cookies = () => [...jar].map((pair) => pair.join('=')).join('; ')
  keep(cookie)

  async function send(post: typeof postForm, route: typeof formRoute, event: Event, values: object, asJson = false) {
    const answer = await post(route, { ...values }, { params: { slug: event.slug }, cookie: cookies(), asJson })
    answer.headers.getSetCookie().forEach(keep)
    return answer
  }

  return {
    hash,
    keep,
    cookies,
    isSignedIn: () => cookies().includes('-session='),
    async sendForm(event: Event, values: Record<string, string> = {}) {
      await send(postFormAsPerson, formRoute, event, { name: 'Ana', email, ...values })
      await deliver()
      const [mail] = await mailbox(values.email ?? email)
      return { code: codeIn(mail), token: tokenIn(mail, 'rsvp'), link: `/rsvp/${tokenIn(mail, 'rsvp')}` }
    },
    /** Returns where our form leads. */
    async enter(event: Event, code: string, values: object = {}) {
      const answer = await send(postForm, codeRoute, event, { code, confirm: 'on', ...values })
      return answer.headers.get('location') ?? ''
    },
    sendBadForm: async (event: Event) =>
      (await send(postForm, formRoute, event, { name: 'Ana', email: 'ana' })).headers.get('location') ?? '',
    enterAsJson: (event: Event, values: object) => send(postForm, codeRoute, event, values, true),
    draftAt: (form: string, location: string) =>
      readDraft(hash, form, new URL(location, 'http://here').searchParams.get('draft') ?? undefined),
  }
}

it('saves the seat with all that the form said, and signs in', async () => {
  const event = await anEvent({ capacity: 2, plusOnes: 1, questions: 'Lunch? Yes | No [required]' })
  const browser = aBrowser()
  const topic = 'Node.js vs. <Deno>…'
  const typed = { topic, plusOnes: '1', question1: 'Lunch?', answer1: 'No', subscribe: 'on' }
  const { code, link } = await browser.sendForm(event, typed)

  expect(await browser.enter(event, code, { timeZone: 'Asia/Tokyo' })).toBe(`${link}?done=confirm`)
  expect(await rsvpOfAna()).toMatchObject({
    status: 'going',
    plusOnes: 1,
    answers: [{ question: 'Lunch?', answer: 'No' }],
    timeZone: 'Asia/Tokyo',
    named: false,
    person: { name: 'Ana' },
  })
  expect([await topicTitles(), await db().subscription.count(), browser.isSignedIn()]).toEqual([[topic], 1, true])

  expect(await browser.enter(event, code), 'a second time').toBe(link)
  expect([await topicTitles(), await db().session.count()]).toEqual([[topic], 1])
})

it('remembers a guest who sends the code again because its answer was lost', async () => {
  const event = await anEvent()
  const browser = aBrowser()
  const { code } = await browser.sendForm(event)
  await postForm(codeRoute, { code, confirm: 'on' }, { params: { slug: event.slug }, cookie: browser.cookies() })
  await browser.enter(event, code)

  expect(await getRememberedSeat(visitor, browser.cookies(), event.id)).toMatchObject({ name: 'Ana', state: 'going' })
  expect(browser.isSignedIn()).toBe(false)
})

it('shows the topic that the board got last, if a form is corrected and sent again', async () => {
  const browser = aBrowser()
  const event = await anEvent({ chathamHouse: true })
  const { token } = await browser.sendForm(event)
  const shown = async () => getSentTopic({ event, email }, await readSentTopic(browser.hash, token))
  const press = (values: Record<string, string>) =>
    postForm(linkRoute, values, { params: { token }, cookie: browser.cookies() })

  for (const topic of ['Clock skwe', 'Clock skew']) await press({ action: 'confirm', topic })
  expect([await topicTitles(), await shown()]).toEqual([['Clock skwe'], { title: 'Clock skwe', isOnBoard: true }])

  for (const topic of ['Laeses', 'Leases']) await press({ action: 'change', topic })
  expect((await topicTitles()).sort()).toEqual(['Clock skwe', 'Laeses', 'Leases'])
  expect(await shown()).toEqual({ title: 'Leases', isOnBoard: true })
})

it('asks an organizer where one approves', async () => {
  const event = await anEvent({ approves: true })
  const browser = aBrowser()
  const { code, link } = await browser.sendForm(event, { topic: 'Clock skew' })

  expect(await browser.enter(event, code, { timeZone: 'Nowhere' })).toBe(`${link}?done=confirm`)
  expect(await rsvpOfAna()).toMatchObject({ awaitsApproval: true, heldTopics: ['Clock skew'] })
})

it('names a subscriber who had no name', async () => {
  const event = await anEvent()
  await aPerson('Ana', { name: '' })
  const browser = aBrowser()
  await browser.enter(event, (await browser.sendForm(event)).code)

  expect(await rsvpOfAna()).toMatchObject({ status: 'going', person: { name: 'Ana' } })
})

it('saves the seat of someone who has signed in since the form', async () => {
  const event = await anEvent()
  const browser = aBrowser()
  const { code, link } = await browser.sendForm(event)
  browser.keep(await sessionCookie((await aMember('Ana')).sessionId))

  expect(await browser.enter(event, code)).toBe(`${link}?done=confirm`)
})

it('confirms nothing for JSON, whatever it sends', async () => {
  const event = await anEvent()
  const browser = aBrowser()
  const { code, token } = await browser.sendForm(event)

  for (const more of [{ confirm: true }, { confirm: 7, named: [], timeZone: {} }])
    expect(await (await browser.enterAsJson(event, { code, ...more })).json()).toEqual({ token })
  expect([await rsvpsOf(event), browser.isSignedIn()]).toEqual([[], false])
})

describe('the code leads to Confirm', () => {
  type Case = {
    event?: object
    form?: Record<string, string>
    /** What happens between the form and the code. */
    meanwhile?: (event: Event, browser: ReturnType<typeof aBrowser>) => Promise<unknown>
  }
  const seatOf = async (event: Event, address: string) => confirm((await aRequest(event, address)).link)

  const cases: Record<string, Case> = {
    'the browser has sent a newer form': { meanwhile: (event, browser) => browser.sendForm(event, { topic: 'New' }) },
    'the address has an RSVP': { meanwhile: async (event) => seatOf(event, (await aPerson('Ana')).email) },
    'the address has an RSVP, but no name': {
      async meanwhile(event) {
        await seatOf(event, email)
        await db().person.updateMany({ data: { name: '' } })
      },
    },
    'the address has another name': { meanwhile: () => aPerson('Ana', { name: 'Bo' }) },
    'the address is an organizer’s': { meanwhile: () => aPerson('Ana', { role: 'organizer' }) },
    'a question is new': { meanwhile: (event) => changeEvent(event, { questions: 'Lunch?' }) },
    'the party is too large now': {
      event: { plusOnes: 1 },
      form: { plusOnes: '1' },
      meanwhile: (event) => changeEvent(event, { plusOnes: 0 }),
    },
    'the event is full': { event: { capacity: 1 }, meanwhile: (event) => seatOf(event, 'bo@example.org') },
    'only part of the party fits': { event: { capacity: 1, plusOnes: 1 }, form: { plusOnes: '1' } },
    'the chosen kind of seat is taken': {
      event: { mode: 'hybrid', place: 'Back room', separateSeats: true, capacity: 1 },
      form: { mode: 'in-person' },
      meanwhile: (event) => seatOf(event, 'bo@example.org'),
    },
    'the board is closed to the topic': {
      form: { topic: 'Clock skew' },
      async meanwhile(event) {
        await actByRsvpLink(visitor, (await aRequest(event, 'bo@example.org')).link, withTopic, 'a test')
        await db().board.updateMany({ data: { stage: 'closed', phase: 'closed', version: { increment: 1 } } })
      },
    },
    'the event is canceled': { meanwhile: (event) => changeEvent(event, { status: 'cancelled' }) },
    'votes wait for a guest whom the browser has forgotten': {
      async meanwhile({ id }) {
        const guest = await aGuest(id)
        accepted(await run(guest, id, { type: 'vote', topicId: await aTopic(guest, id) }))
        await db().rsvpRequest.updateMany({ data: { guestId: guest.guest } })
      },
    },
    'someone else is signed in': {
      meanwhile: async (_, browser) => browser.keep(await sessionCookie((await aMember('Bo')).sessionId)),
    },
    'an earlier choice would show the name': { meanwhile: () => aPerson('Ana', { alwaysNamed: true }) },
  }
  const withTopic = { action: 'confirm', topic: 'Leases' } as const

  it.each(Object.entries(cases))('if %s', async (_, { event: settings = {}, form, meanwhile }) => {
    const event = await anEvent(settings)
    const browser = aBrowser()
    const { code, link } = await browser.sendForm(event, form)
    await meanwhile?.(event, browser)
    const stored = async () => [await db().rsvp.findMany(), await db().session.count(), await topicTitles()]
    const before = await stored()

    expect(await browser.enter(event, code)).toBe(link)
    expect(await stored()).toEqual(before)
  })

  it('if the event is over', async () => {
    const event = await anEvent()
    const browser = aBrowser()
    const { code } = await browser.sendForm(event)
    await changeEvent(event, { startsAt: new Date(Date.now() - 2 * hourMs), endsAt: new Date(Date.now() - hourMs) })

    // The link differs from the email's, since it expires with the event's new end.
    expect(await browser.enter(event, code)).toMatch(/^\/rsvp\/[^?]+$/)
    expect(await rsvpsOf(event)).toEqual([])
  })

  it('with the reason, if the command refuses', async () => {
    const event = await anEvent()
    const browser = aBrowser()
    const { code, link } = await browser.sendForm(event)
    await aPerson('Ana', { removedAt: new Date() })

    const location = await browser.enter(event, code, { named: 'on' })
    expect(location).toContain(`${link}?draft=`)
    expect(await browser.draftAt('rsvp-link', location)).toMatchObject({
      values: { named: 'on' },
      failure: { code: 'removed' },
    })
    expect([await rsvpsOf(event), browser.isSignedIn()]).toEqual([[], false])
  })
})

describe('Show my name', () => {
  it('is saved with the seat', async () => {
    const event = await anEvent()
    const browser = aBrowser()
    await browser.enter(event, (await browser.sendForm(event)).code, { named: 'on' })

    expect(await rsvpOfAna()).toMatchObject({ named: true, person: { alwaysNamed: false } })
  })

  it('leaves a remembered choice as it is', async () => {
    const event = await anEvent()
    await aPerson('Ana', { alwaysNamed: true })
    const browser = aBrowser()
    await browser.enter(event, (await browser.sendForm(event)).code, { named: 'on' })

    expect(await rsvpOfAna()).toMatchObject({ named: false, refusedName: false, person: { alwaysNamed: true } })
  })

  it('stays checked after a wrong code, and on Confirm', async () => {
    const event = await anEvent({ capacity: 1, plusOnes: 1 })
    const browser = aBrowser()
    const { code, link } = await browser.sendForm(event, { plusOnes: '1' })

    const refused = await browser.enter(event, code === '000000' ? '000001' : '000000', { named: 'on' })
    expect((await browser.draftAt('rsvp-code', refused))?.values.named).toBe('on')
    expect(await browser.enter(event, code, { named: 'on' })).toBe(`${link}?named=1`)
  })
})

it('remembers each event’s form, and its step until the right code', async () => {
  const [weekly, monthly] = [await anEvent(), await anEvent()]
  const browser = aBrowser()
  const awaitsCode = () => [weekly, monthly].map(({ id }) => hasCodeCookie(browser.cookies(), id))
  const { code } = await browser.sendForm(weekly, { topic: 'Leases' })
  await browser.sendForm(monthly, { email: 'bo@example.org' })

  expect(await getSentRsvpForm(weekly.id, browser.hash)).toMatchObject({ email, topic: 'Leases' })
  expect(await getSentRsvpForm(monthly.id, browser.hash)).toMatchObject({ email: 'bo@example.org', topic: '' })
  expect(await getSentRsvpForm(weekly.id, aBrowser().hash)).toBeNull()

  await browser.enter(weekly, code === '000000' ? '000001' : '000000')
  expect(awaitsCode()).toEqual([true, true])
  await browser.enter(weekly, code)
  expect(awaitsCode()).toEqual([false, true])

  await db().$executeRaw`UPDATE "RsvpRequest" SET "createdAt" = "createdAt" - interval '1 hour'`
  expect(await getSentRsvpForm(monthly.id, browser.hash), 'for the browser’s next user').toBeNull()
})

it('forgets a rejected form once it is corrected, so that Back leads to the code', async () => {
  const event = await anEvent()
  const browser = aBrowser()
  const rejected = await browser.sendBadForm(event)
  expect(await browser.draftAt('rsvp', rejected)).not.toBeNull()

  await browser.sendForm(event)
  expect(await browser.draftAt('rsvp', rejected)).toBeNull()
})

it('doesn’t show a guest’s new address to the browser that typed the old one', async () => {
  const event = await anEvent()
  const ana = await aMember('Ana')
  const stranger = aBrowser()
  await confirm((await stranger.sendForm(event)).token)

  await changeAddress(ana, 'new@example.org')
  expect((await db().person.findFirstOrThrow()).email).toBe('new@example.org')
  expect(await getSentRsvpForm(event.id, stranger.hash)).toBeNull()
})
