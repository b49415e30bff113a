import { expect, it } from 'vitest'
import {
  addPendingCheckIn,
  type CheckInGuest,
  checkInButtonLabel,
  checkInDetails,
  checkInStatusText,
  checkInSummary,
  removeSavedCheckIn,
  searchCheckInList,
  withLatestGuests,
  withPendingCheckIns,
} from '#domains/events/check-in/view'

const guest = (name: string, change: Partial<CheckInGuest> = {}): CheckInGuest => ({
  ...{
    personId: name,
    name,
    email: `${name.toLowerCase()}@example.org`,
    status: 'going',
    state: 'going',
    plusOnes: 0,
    plusOnesHere: (change.checkedIn ?? change.came) ? (change.plusOnes ?? 0) : 0,
    came: false,
    checkedIn: change.came ?? false,
    online: false,
    seatOnline: false,
    walkIn: false,
  },
  ...change,
})
const guests = [guest('José'), guest('Bo', { came: true }), guest('Cy', { state: 'waitlisted' })]

it('shows ticks that are not saved yet, the latest for each guest', () => {
  const ticks = addPendingCheckIn(
    addPendingCheckIn(addPendingCheckIn([], { personId: 'José', came: true }), { personId: 'Bo', came: false }),
    {
      personId: 'José',
      came: false,
    },
  )
  expect(ticks).toHaveLength(2)
  expect(withPendingCheckIns(guests, ticks).map(({ came }) => came)).toEqual([false, false, false])
  expect(withPendingCheckIns(guests, [{ personId: 'Cy', came: true }]).map(({ came }) => came)).toEqual([
    false,
    true,
    true,
  ])
})

it('counts who is here among the people with a seat, and walk-ins', () => {
  expect(checkInSummary(guests)).toBe('1 of 2 here')
  const all = guests.map((each) => ({ ...each, came: true }))
  expect(checkInSummary(all)).toBe('3 of 3 here')
})

it('has the event’s total below, and how many are online', () => {
  const all = [guest('Ana', { came: true }), guest('Bo', { came: true, online: true })]
  expect(checkInDetails(all, 8, false)).toBe('8 in all, with or without an RSVP · 1 online')
  expect(checkInDetails(guests, null, false)).toBe('')
  expect(checkInDetails(all, 1, false), 'one check-in is unsaved').toMatch(/^2 in all/)
  expect(checkInDetails(all, 1, true), 'the notes have a lower number').toMatch(/^1 in all/)
})

it('leads with the room at a hybrid event', () => {
  const callers = [
    guest('Di', { seatOnline: true }),
    guest('Eve', { seatOnline: true, came: true, checkedIn: false }),
    guest('Flo', { came: true, online: true }),
  ]
  const all = [...guests, ...callers]

  expect(checkInSummary(all, { hybrid: true })).toBe('1 of 2 in the room')
  expect(checkInDetails(callers, null, false, { hybrid: true })).toBe('2 online')

  const afterDiCame = withPendingCheckIns(all, [{ personId: 'Di', came: true }])
  expect(checkInSummary(afterDiCame, { hybrid: true })).toBe('2 of 3 in the room')
})

it('shows a guest on the board as here, with nothing to undo, and counts their plus-ones after a check-in', () => {
  const ana = guest('Ana', { came: true, checkedIn: false, plusOnes: 1 })
  expect([checkInStatusText(ana), checkInButtonLabel(ana, false)]).toEqual(['Here on the board · +1', 'Check in'])
  expect(checkInSummary([ana])).toBe('1 of 2 here')
  expect(checkInSummary(withPendingCheckIns([ana], [{ personId: 'Ana', came: true }]))).toBe('2 of 2 here')
  expect(withPendingCheckIns([ana], [{ personId: 'Ana', came: false }])).toEqual([ana])
})

it('keeps every row in its place when the list changes', () => {
  const rows = withLatestGuests(guests, [guest('Al'), guest('Cy', { came: true }), guest('José')])
  expect(rows.map((row) => [row.name, checkInStatusText(row)])).toEqual([
    ['José', ''],
    ['Bo', 'Removed'],
    ['Cy', 'Here'],
    ['Al', ''],
  ])
  expect(checkInSummary(rows)).toBe('1 of 3 here')
})

it('counts people, with those whom guests bring along', () => {
  const party = [guest('Ana', { plusOnes: 2, came: true }), guest('Bo', { plusOnes: 1 })]
  expect(checkInSummary(party)).toBe('3 of 5 here')
})

it('shows people without an RSVP until they are taken back', () => {
  const cy = { id: 'new', name: 'Cy', email: 'cy@example.org' }
  const away = { personId: 'new', came: false }
  expect(withPendingCheckIns(guests, [cy]).at(-1)).toMatchObject({ personId: 'new', name: 'Cy', came: true })
  const both = addPendingCheckIn(addPendingCheckIn([], cy), away)
  expect(withPendingCheckIns(guests, both).at(-1)).toMatchObject({ personId: 'new', came: false, gone: true })
  // The site knows the email address, and so another id.
  expect(removeSavedCheckIn(both, cy, 'known')).toEqual([{ personId: 'known', came: false }])
  expect(removeSavedCheckIn(both, away, null)).toEqual([cy])
})

it('tells the host who joins online, and need not be looked for at the door', () => {
  const online = { seatOnline: true, plusOnes: 1 }
  expect(checkInStatusText(guest('Ana', online))).toBe('Joins online · +1')
  expect(checkInStatusText(guest('Ana', { ...online, came: true }))).toBe('Here · +1')
  expect(checkInStatusText(guest('Ana', { seatOnline: true, state: 'waitlisted' }))).toBe('On the waitlist')
  expect(checkInStatusText(guest('Ana'))).toBe('')
})

it('finds a guest by parts of name and address, without accents', () => {
  expect(searchCheckInList(guests, 'jose').map(({ name }) => name)).toEqual(['José'])
  expect(searchCheckInList(guests, 'EXAMPLE bo').map(({ name }) => name)).toEqual(['Bo'])
  expect(searchCheckInList(guests, ' ')).toHaveLength(3)
  expect(searchCheckInList(guests, 'nobody')).toEqual([])
})

it.each([
  ['obrien', 'Pat O’Brien'],
  ["o'brien", 'Pat OBrien'],
  ['maryann', 'Mary-Ann'],
  ['delacruz', 'Ana De La Cruz'],
  ['kaiulani', 'Kaʻiulani'],
])('finds %s in %s', (typed, name) => {
  expect(searchCheckInList([...guests, guest(name, { email: null })], typed)).toMatchObject([{ name }])
})

it.each([
  ['cancelled', 'Canceled', 'Check in', 'Check in'],
  ['to-approve', 'To approve', null, 'Let in'],
  ['declined', 'Declined', null, 'Let in'],
  ['removed', 'Removed', null, 'Let in'],
  ['blocked', 'Blocked', null, null],
] as const)('labels a guest who is %s, with a button for those who may use it', (state, ...shown) => {
  const one = guest('Ana', { state })
  expect([checkInStatusText(one), checkInButtonLabel(one, false), checkInButtonLabel(one, true)]).toEqual(shown)
})

it('shows at once that a plus-one stayed home, and counts them again with the next check-in', () => {
  const party = [guest('Ana', { plusOnes: 2 })]
  const fewer = { personId: 'Ana', came: true, plusOnesHere: 1 }
  const shown = withPendingCheckIns(withPendingCheckIns(party, [fewer]), [fewer])
  expect([checkInSummary(shown), ...shown.map(checkInStatusText)]).toEqual(['2 of 3 here', 'Here · +1'])

  const undone = withPendingCheckIns(shown, [{ personId: 'Ana', came: false }])
  expect(checkInSummary(withPendingCheckIns(undone, [{ personId: 'Ana', came: true }]))).toBe('3 of 3 here')
})
