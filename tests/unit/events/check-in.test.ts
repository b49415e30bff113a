import { expect, it } from 'vitest'
import {
  addPendingCheckIn,
  type CheckInGuest,
  checkInButtonLabel,
  checkInStatusText,
  checkInSummary,
  removeSavedCheckIn,
  searchCheckInList,
  withPendingCheckIns,
} from '#lib/events/check-in/view'

const guest = (name: string, change: Partial<CheckInGuest> = {}): CheckInGuest => ({
  ...{
    personId: name,
    name,
    email: `${name.toLowerCase()}@example.org`,
    status: 'going',
    state: 'going',
    plusOnes: 0,
    came: false,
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
  expect(checkInSummary(all.map((each) => ({ ...each, online: each.name === 'Bo' })))).toBe(
    '3 of 3 here, 1 of them online',
  )
})

it('counts people, with those whom guests bring along', () => {
  const party = [guest('Ana', { plusOnes: 2, came: true }), guest('Bo', { plusOnes: 1 })]
  expect(checkInSummary(party)).toBe('3 of 5 here')
})

it('shows people without an RSVP until they are taken back', () => {
  const cy = { id: 'new', name: 'Cy', email: 'cy@example.org' }
  const away = { personId: 'new', came: false }
  expect(withPendingCheckIns(guests, [cy])[0]).toMatchObject({ personId: 'new', name: 'Cy', came: true })
  const both = addPendingCheckIn(addPendingCheckIn([], cy), away)
  expect(withPendingCheckIns(guests, both)).toHaveLength(guests.length)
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
