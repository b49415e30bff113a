import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { RsvpCard, type RsvpCardProps } from '#components/events/rsvp/rsvp-card.tsx'

const event = { id: 'e', slug: 'chat', status: 'published', capacity: null, going: 1, mine: null, questions: [] }
const nothing = async () => undefined
const props = { event, past: false, closed: false, draft: null, againDraft: null, sent: null, mailbox: null }
const shown = (change: Partial<RsvpCardProps>) =>
  renderToStaticMarkup(
    createElement(RsvpCard, {
      ...props,
      member: {
        name: 'Ana',
        email: 'ana@example.org',
        acts: { rsvp: nothing, cancel: nothing, undo: nothing },
        roles: [],
      },
      remembered: null,
      later: false,
      ...change,
    } as RsvpCardProps),
  )

it('tells a rate-limited member that nothing changed, and keeps the button', () => {
  expect(shown({ later: true })).toMatch(/Nothing changed\..*Try again later.*Save my seat/s)
  expect(shown({})).not.toContain('Nothing changed')
  expect(shown({ later: true, member: null })).not.toContain('Nothing changed')
})

it('offers visitors the link of their RSVP again, also after the deadline', () => {
  const again = /Already have an RSVP\?.*action="\/api\/events\/chat\/rsvps\/link".*Email me the link/s
  const late = { ...event, rsvpsClosed: true } as unknown as RsvpCardProps['event']
  expect(shown({ member: null })).toMatch(again)
  expect(shown({ member: null, event: late })).toMatch(/The deadline has passed.*Already have an RSVP\?/s)
  for (const change of [{}, { member: null, past: true }]) expect(shown(change)).not.toContain('Already have an RSVP?')
  const sent = shown({ member: null, event: late, sent: 'link' })
  expect(sent).toMatch(/Check your email\..*If you have an RSVP with this address/s)
  expect(sent).not.toContain('The deadline has passed')
})

it('offers members who canceled what they had instead of a new RSVP, also after the deadline', () => {
  const canceled = { ...event, mine: { state: 'cancelled' }, going: 1, capacity: 1, waiting: 2 }
  const back = (undo: object | null, change: object = {}) =>
    shown({
      member: { name: 'Ana', acts: { rsvp: nothing, cancel: nothing, undo: nothing }, roles: [], undo },
      event: { ...canceled, ...change },
    } as unknown as RsvpCardProps)
  for (const change of [{}, { rsvpsClosed: true }]) {
    const html = back({ from: 'seat', seat: false, roles: [] }, change)
    expect(html).toMatch(/You canceled your RSVP.*Undo to get back on the waitlist.*>Undo</s)
    expect(html).not.toMatch(/Join the waitlist|deadline has passed/)
  }
  expect(back({ from: 'waitlist', seat: false, roles: [] })).toContain('Rejoin the waitlist')
  // An organizer canceled it.
  expect(back(null)).toContain('Join the waitlist')
  // Moderators need no seat.
  expect(back({ from: 'seat', seat: false, roles: [] }, { moderates: true })).not.toContain('waitlist')
  expect(back({ from: 'seat', seat: true, roles: [] }, { moderates: true })).toContain('Undo to get your seat back')
})

it('says which roles someone gives up by canceling, and gets back by undoing it', () => {
  const roles = ['note-taker', 'host']
  const acts = { rsvp: nothing, cancel: nothing, undo: nothing }
  const as = (member: object, status: string) =>
    shown({
      member: { name: 'Ana', acts, ...member },
      event: { ...event, mine: { state: status } },
    } as unknown as RsvpCardProps)
  expect(as({ roles }, 'going')).toContain('You also give up taking notes and hosting, so we can ask someone else.')
  expect(as({ roles }, 'going')).toMatch(/Give up my seat.*Keep my seat/)
  expect(as({ roles: [] }, 'going')).not.toContain('also give up')
  const undo = { from: 'seat', seat: true, roles }
  expect(as({ roles: [], undo }, 'cancelled')).toContain('You’ll be taking notes and hosting again.')
})

it('shows a remembered seat also after the deadline, but not at a canceled or past event', () => {
  const guest = {
    member: null,
    remembered: { name: 'Ana', email: 'ana@example.org', state: 'going', by: 'invitation-cookie', joinPath: null },
  } as const
  const changed = (change: object) => ({ ...event, ...change }) as unknown as RsvpCardProps['event']
  for (const change of [{}, { event: changed({ rsvpsClosed: true }) }])
    expect(shown({ ...guest, ...change })).toMatch(/You’re going.*Ana.*rsvps\/forget.*Not you\?.*Your seat is saved/s)
  for (const change of [{ past: true }, { event: changed({ status: 'cancelled' }) }])
    expect(shown({ ...guest, ...change })).not.toMatch(/Ana|Your seat/)
})

it('offers Share to a guest with a seat, while others can still RSVP', () => {
  const offersShare = (change: object) => shown(change).includes('>Share<')
  const going = { ...event, mine: { state: 'going' } }

  expect(offersShare({ event: going })).toBe(true)
  expect(offersShare({ member: null, remembered: { name: 'Ana', state: 'going' } })).toBe(true)
  expect(offersShare({ event: { ...going, rsvpsClosed: true } })).toBe(false)
  expect(offersShare({ event: { ...event, mine: { state: 'waitlisted' } } })).toBe(false)
})

it('asks a member for a topic unless the board is closed', () => {
  const withBoard = (stage: string) => shown({ board: { stage } as RsvpCardProps['board'] })

  expect(shown({ board: null })).toContain('Got a topic?')
  expect(withBoard('before')).toContain('Got a topic?')
  expect(withBoard('closed')).toContain('We email the details')
  expect(withBoard('closed')).not.toContain('Got a topic?')
})

it('shows a member which address gets the details, before and after their RSVP', () => {
  const going = { ...event, mine: { state: 'going' } } as unknown as RsvpCardProps['event']

  for (const change of [{}, { event: going }])
    expect(shown(change)).toMatch(/details to <bdi>ana@example.org<\/bdi>.*href="\/settings#address"/)
})

describe('after the form', () => {
  const form = {
    name: 'Ana',
    email: 'ana@example.org',
    topic: '',
    mode: null,
    plusOnes: 0,
    answers: null,
    subscribe: false,
  }
  const open = { state: 'open', form, draft: null } as const
  const sent = (change: object, code: RsvpCardProps['code'] = open) =>
    shown({ member: null, sent: 'request', code, ...change })
  const eventWith = (change: object) => ({ event: { ...event, plusOnes: 1, ...change } })

  it('asks for the code while it works, also after the deadline, and otherwise for the link', () => {
    expect(sent(eventWith({ rsvpsClosed: true }))).toMatch(/one-time-code.*<details.*Already confirmed\?.*<\/details>/s)

    for (const code of [null, { ...open, state: 'ended' } as const]) {
      expect(sent({}, code)).toMatch(/Open the link.*Already confirmed\?/s)
      expect(sent({}, code)).not.toContain('one-time-code')
    }
  })

  it('says what the code will do', () => {
    expect(sent({})).toMatch(/Enter the code to save your seat\. That may also sign you in\.<.*>Save my seat</s)
    expect(sent(eventWith({ approves: true }))).toMatch(/to ask for a seat\..*An organizer approves.*>Ask for a seat</s)

    const leadingToConfirm = [
      sent(eventWith({ capacity: 1 })),
      sent(eventWith({ capacity: 2 }), { ...open, form: { ...form, plusOnes: 1 } }),
      sent({ board: { stage: 'closed' } }, { ...open, form: { ...form, topic: 'Leases' } }),
    ]
    for (const html of leadingToConfirm) expect(html).toMatch(/then confirm on the next page\..*>Continue</s)
  })

  it('doesn’t look finished, and offers the name unchecked above the field', () => {
    for (const code of [open, null]) expect(sent({}, code)).not.toContain('notice-success')

    expect(sent({})).toMatch(/name="named".*name="code"/s)
    expect(sent({})).not.toContain('checked')
  })

  it('has one link in its fold', () => {
    const [fold = ''] = /<details.*<\/details>/s.exec(sent({})) ?? []

    expect(fold.match(/href="[^"]*"/g)).toEqual(['href="/events/chat?again=1#rsvp"'])
    expect(fold).toMatch(/No email at <bdi>ana@example.org.*Check the address and try again/s)
  })
})
