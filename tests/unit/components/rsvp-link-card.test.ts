import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { RsvpLinkCard, type RsvpLinkCardProps } from '#components/events/rsvp/rsvp-link-card.tsx'
import { rsvpOutcomeOf } from '#domains/events/rsvp/view-outcome'

const event = {
  id: 'e',
  slug: 'chat',
  status: 'published',
  capacity: null,
  going: 1,
  waiting: 0,
  cancelReason: null,
  questions: [],
}
const link = {
  id: 'the-id',
  state: 'going',
  event,
  email: 'ana@example.org',
  name: 'Ana',
  topic: '',
  place: null,
  first: false,
  roles: [],
  heldTopics: [],
  unpostedTopics: [],
}
const props = {
  token: 't',
  draft: null,
  board: null,
  done: null,
  signedInAs: null,
  past: false,
  readerZone: null,
}
const shown = (change: object, changing = false) =>
  renderToStaticMarkup(
    createElement(RsvpLinkCard, { ...props, changing, link: { ...link, ...change } } as unknown as RsvpLinkCardProps),
  )

it('asks for name and topic only if the link may change them, else for sign-in', () => {
  for (const html of [
    shown({ mayActForGuest: false }),
    shown({ mayActForGuest: false }, true),
    shown({ mayActForGuest: false, state: 'unconfirmed', topic: 'Tea' }),
  ]) {
    expect(html).not.toMatch(/name="(?:name|topic)"|Change name/)
    expect(html).toMatch(/<bdi>Ana<\/bdi>.*href="\/sign-in\?to=%2Frsvp%2Fthe-id".*Sign in to edit/s)
  }
  expect(shown({ mayActForGuest: false, state: 'unconfirmed', topic: 'Tea' })).toMatch(
    /isn’t posted yet.*value="Tea".*Sign in to post it.*Confirm</s,
  )
  expect(shown({ mayActForGuest: true })).toContain('Change name')
  expect(shown({ mayActForGuest: true, state: 'unconfirmed' })).toMatch(/name="name".*name="topic"/s)
  expect(shown({ mayActForGuest: true }, true)).not.toContain('Sign in to edit')
})

const nameBox = (html: string) => /<input type="checkbox"[^>]*name="named"[^>]*>/.exec(html)?.[0]

it('lets guests choose whether the event’s page shows their name, unless the link may not change it', () => {
  for (const state of ['unconfirmed', 'going', 'waitlisted']) {
    expect(shown({ mayActForGuest: false, state })).not.toContain('Show my name')
    expect(nameBox(shown({ mayActForGuest: true, state, nameChoice: { named: false } }))).not.toMatch(/ checked|^$/)
    expect(nameBox(shown({ mayActForGuest: true, state, nameChoice: { named: true } }))).toContain(' checked')
  }
  expect(
    shown({ mayActForGuest: true, state: 'cancelled', undo: { from: 'seat', seat: true, roles: [] } }),
  ).not.toContain('Show my name')
})

it('says which roles someone gives up, also when it asks “Still coming?”', () => {
  const roles = ['host']
  expect(shown({ roles })).toContain('You also give up hosting')
  expect(shown({ roles, asksStillComing: true })).toContain('You’d also give up hosting.')
  expect(shown({ state: 'cancelled', undo: { from: 'seat', seat: true, roles } })).toContain('You’ll be hosting again.')
})

it('gives the deadline of an offered seat in the event’s time zone and the guest’s', () => {
  const offered = { offeredUntil: '2026-12-11T04:00:00Z', plusOnes: 0, wanted: null }
  const offer = {
    mayActForGuest: false,
    state: 'waitlisted',
    event: { ...event, timeZone: 'America/Los_Angeles', mine: offered },
  }
  const html = renderToStaticMarkup(
    createElement(RsvpLinkCard, {
      ...props,
      changing: false,
      readerZone: 'Europe/Berlin',
      link: { ...link, ...offer },
    } as unknown as RsvpLinkCardProps),
  )
  expect(html).toContain(
    'Accept by Thursday, December 10, 8:00\u00a0PM PT (Friday, December 11, 5:00\u00a0AM in Berlin).',
  )
  expect(shown(offer)).toContain('Accept by Thursday, December 10, 8:00\u00a0PM PT.')
})

it('says so if the seats that someone chose are taken, before they confirm', () => {
  const taken = { capacity: 1, going: 1, waiting: 0, offered: 0 }
  const pools = { 'in-person': taken, online: { ...taken, going: 0 } }
  const confirming = (mode: string) =>
    shown({ mayActForGuest: true, state: 'unconfirmed', mode, event: { ...event, pools } })
  expect(confirming('in-person')).toContain('All in-person seats are taken. Confirm to join the waitlist')
  expect(confirming('online')).toContain('Confirm to save your seat.')
})

it('lets people decline an offered seat right below the button that accepts it', () => {
  const offered = { offeredUntil: '2026-12-11T04:00:00Z', plusOnes: 0, wanted: null }
  const at = {
    mayActForGuest: true,
    nameChoice: { named: false },
    state: 'offered',
    event: { ...event, timeZone: 'UTC', mine: offered },
  }
  expect(shown(at)).toMatch(/Accept the seat.*I can’t make it.*Show my name/s)
  const switching = { ...at, state: 'going', event: { ...at.event, mine: { ...offered, wanted: 'online' } } }
  expect(shown(switching)).toMatch(/Accept the seat.*Show my name.*I can’t make it/s)
})

it('tells a party that does not fit about the waitlist before it confirms', () => {
  const confirming = (plusOnes: number) =>
    shown({ state: 'unconfirmed', plusOnes, event: { ...event, capacity: 2, going: 1, plusOnes: 3 } })
  expect(confirming(1)).toContain('Only 1 seat left. Confirm to join the waitlist together')
  expect(confirming(0)).toMatch(/Confirm to save your seat.*Just me<.*Me and 1 guest \(waitlist\)/s)
})

it('names the waitlist before canceling only if someone waits for that kind of seat', () => {
  const dialog = (change: object) =>
    /Give up your seat\?.*?Keep my seat/s.exec(shown({ event: { ...event, ...change } }))?.[0]
  const pools = { 'in-person': { capacity: 5, going: 1, waiting: 0 }, online: { capacity: 1, going: 1, waiting: 1 } }

  expect(dialog({ waiting: 1 })).toContain('waitlist')
  expect(dialog({ waiting: 0 })).not.toContain('waitlist')
  expect(dialog({ waiting: 1, pools })).not.toContain('waitlist')
})

it('asks before it releases a seat that others wait for', () => {
  const asked = (waiting: number) => shown({ state: 'going', asksStillComing: true, event: { ...event, waiting } })
  expect(asked(1)).toContain('Give up your seat?')
  expect(asked(0)).not.toContain('Give up your seat?')
})

it('unfolds the details before Confirm only if something is missing', () => {
  const questions = [{ text: 'Lunch?', choices: ['Soup'], formerTexts: [], withdrawn: false }]
  const request = { state: 'unconfirmed', mayActForGuest: true, answers: [], event: { ...event, questions } }
  const isOpen = (change: object) => /<details[^>]* open/.test(shown({ ...request, ...change }))
  expect(isOpen({})).toBe(false)
  for (const change of [{ name: '' }, { answers: null }, { answers: [{ question: 'Lunch?', answer: 'Fish' }] }])
    expect(isOpen(change)).toBe(true)
})

const shownAfter = (done: string | string[] | undefined, change: object = {}) =>
  renderToStaticMarkup(
    createElement(RsvpLinkCard, {
      ...props,
      done: rsvpOutcomeOf(done),
      link: { ...link, ...change },
    } as unknown as RsvpLinkCardProps),
  )

it.each([
  ['confirm', 'going', 'Your seat is saved.</p>We’re emailing you a calendar invite.<'],
  ['confirm', 'waitlisted', 'on the waitlist.</p>If a seat opens up'],
  ['party', 'going', 'Your seat is saved.</p>Your change is saved.<'],
  ['party', 'waitlisted', 'Your change is saved. If a seat opens up'],
  ['undo', 'going', 'You have your seat back.</p>You’re hosting again. Thank you!<'],
  ['undo', 'waitlisted', 'Someone else has your seat now. If a seat opens up'],
])('says what came of %s to a guest who is %s', (done, state, text) => {
  expect(shownAfter(done, { state, roles: ['host'] })).toContain(text)
})

it.each(['nonsense', '', 'constructor'])('adds no message for ?done=%s, and doesn’t ask “Still coming?”', (done) => {
  expect(shownAfter(done, { asksStillComing: true })).toBe(shownAfter(undefined))
})

it('ignores ?done= if the address has it twice', () => {
  expect(shownAfter(['keep', 'keep'], { asksStillComing: true })).toContain('Still coming?')
})

it.each([
  [true, /<details class="fold"><summary>Show my ticket<.summary><svg[^>]*QR code for check-in/],
  [false, /Show this at the door<.h2><svg[^>]*QR code for check-in/],
])('has the ticket, folded: %s', (folded, expected) => {
  const withTicket = { ...props, link, ticket: { address: 'https://example.org/door', folded } }
  expect(renderToStaticMarkup(createElement(RsvpLinkCard, withTicket as unknown as RsvpLinkCardProps))).toMatch(
    expected,
  )
})

it('offers the typed name, unselected, only to someone who may change it and has no RSVP', () => {
  const box = (mayActForGuest: boolean, rsvp: object | null) =>
    shown({ state: 'unconfirmed', mayActForGuest, known: { otherName: 'Ana Lima', rsvp } }).match(
      /<input[^>]*name="useTypedName"[^>]*>/,
    )?.[0]

  expect(box(true, null)).not.toContain('checked')
  expect([box(false, null), box(true, { state: 'going', plusOnes: 0 })]).toEqual([undefined, undefined])
})

it('fills a regular’s form with their earlier answer, and says so', () => {
  const questions = [{ text: 'Access needs?', choices: [], formerTexts: [] }]
  const earlierAnswers = [{ question: 'Access needs?', answer: 'No steps' }]

  const page = shown({ earlierAnswers, event: { ...event, questions, plusOnes: 0 } })

  expect(page).toContain('value="No steps"')
  expect(page).toContain('your earlier answer')
})

it.each([
  [0, 2, { plusOnes: 3 }, 2],
  [2, 0, { plusOnes: 3 }, 2],
  [2, 3, { plusOnes: 1 }, 2],
  [1, 3, { plusOnes: 3, rsvpsClosed: true }, 1],
])('starts a second RSVP with %i plus-ones saved and %i typed, under %o, at %i', (saved, typed, settings, first) => {
  const known = { otherName: null, rsvp: { state: 'going', plusOnes: saved } }
  const html = shown({ state: 'unconfirmed', known, plusOnes: typed, event: { ...event, ...settings } })
  expect(html.match(/(?<=<option value=")\d(?=" selected)/g)).toEqual([String(first)])
  expect(html).toContain('name="replacePlusOnes"')
})
