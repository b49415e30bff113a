import { type ComponentProps, createElement, type ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { GuestFilter } from '#components/events/guests/guest-filter.tsx'
import { EventStatistics, figuresOf, furtherFigureRows } from '#components/events/overview/event-statistics.tsx'
import { EventStatusNotice } from '#components/events/overview/event-status-notice.tsx'
import { EventSummary } from '#components/events/overview/event-summary.tsx'
import { StatusBadge } from '#components/events/overview/status-badge.tsx'
import { TurnoutTable } from '#components/events/overview/turnout-table.tsx'
import { EventNav, OrganizeNav } from '#components/layout/organize-nav.tsx'
import { LinkProblemsNotice } from '#components/resources/link-problems-notice.tsx'
import type { GuestsPage } from '#domains/events/guests/view'
import type { ManagedEvent } from '#domains/events/pages/queries'

const words = (element: ReactElement) =>
  renderToStaticMarkup(element)
    .replace(/(?:<[^>]*>\s*)+/g, ' ')
    .trim()

it('names the guests and counts whom they bring, without repeating how many are going', () => {
  const shown = (people: number) => {
    const parties = [{ state: 'going', rsvps: 3, people }]
    const event = { id: 'e', slug: 'chat', mode: 'in-person', place: 'Library', moderators: [], parties }
    const props = { past: false, edits: false, url: '', figures: [], names: ['Ana'], unconfirmed: 0 }
    return words(createElement(EventSummary, { ...props, event: event as unknown as ManagedEvent }))
  }
  expect(shown(5)).toMatch(/Ana.*, and 2 more They bring 2 people/s)
  expect(shown(3)).not.toMatch(/They bring|going/)
})

it('shows an event’s numbers before and after it', () => {
  const event = { going: 12, capacity: 20, waiting: 0, pools: null, came: null }
  const shown = (change: Partial<Parameters<typeof figuresOf>[0]>) => {
    const figures = figuresOf({ event, past: true, invitees: null, topics: 6, ratings: null, ...change })
    return words(createElement(EventStatistics, { figures }))
  }
  expect(shown({ past: false, invitees: { invited: 300, declined: 8, unanswered: 280 } })).toBe(
    'going 12 of 20 topics 6 no answer 280',
  )
  expect(shown({ past: false, topics: 0, leftOver: 2 })).toBe('going 12 of 20 topics left over 2')
  expect(shown({ past: false, topics: 0, leftOver: 1 })).toBe('going 12 of 20 topic left over 1')
  const invitees = { invited: 0, declined: 0, unanswered: 0 }
  expect(shown({ past: false, topics: 0, invitees, event: { ...event, going: 0 } })).toBe('going 0 of 20')
  const pool = { going: 6, capacity: 6, waiting: 0, offered: 0 }
  const pools = { 'in-person': { ...pool, waiting: 3 }, online: pool }
  expect(shown({ past: false, event: { ...event, pools } })).toContain('waitlist 3')
  expect(shown({})).toBe('had a seat 12 came not counted rating none yet')
  expect(shown({ ratings: { count: 2, values: null } })).toContain('2 ratings so far needs 3')
  expect(shown({ ratings: { count: 3, values: [0, 0, 0, 2, 1] } })).toContain('from 3 ratings 4.3')
})

it('filters guests by their answer, unless that would repeat the canceled RSVPs', () => {
  const shown = (inviteeCounts: ComponentProps<typeof GuestFilter>['inviteeCounts']) =>
    words(
      createElement(GuestFilter, {
        seatsTaken: 0,
        ...{ eventId: 'e', typed: '', past: false, addresses: true, inviteeFilter: undefined, inviteeCounts },
        listQuery: { search: '', show: 'all', sort: 'order', page: 1 },
        found: { counts: { all: 1, going: 0, waitlisted: 0, cancelled: 1 } } as GuestsPage,
      }),
    )

  expect(shown({ invited: 9, declined: 2, unanswered: 7 })).toMatch(/Canceled\s+1 Can’t make it\s+2 No answer\s+7$/)
  expect(shown({ invited: 9, declined: 1, unanswered: 0 })).toMatch(/Canceled\s+1$/)
  expect(shown(null)).toMatch(/Canceled\s+1$/)
})

it('counts seats under Going, and says why it has fewer rows', () => {
  const shown = words(
    createElement(GuestFilter, {
      ...{ eventId: 'e', typed: '', past: false, addresses: true, inviteeFilter: undefined, inviteeCounts: null },
      listQuery: { search: '', show: 'all', sort: 'order', page: 1 },
      found: { counts: { all: 19, going: 19, waitlisted: 0, cancelled: 0 } } as GuestsPage,
      seatsTaken: 20,
    }),
  )

  expect(shown).toMatch(/Going\s+20.*walk-ins take 1 of the seats/s)
})

it('says of a past event whether its notes are published', () => {
  const times = { startsAt: '2030-01-01T18:00:00Z', overAt: '2030-01-01T19:00:00Z', hasTime: true }
  const shown = (now: string, hasNotes: boolean, status: ManagedEvent['status'] = 'published') =>
    words(createElement(StatusBadge, { event: { ...times, status, hasNotes }, now: new Date(now) }))

  expect(shown('2029-12-31', false)).toBe('Published')
  expect(shown('2030-01-02', false)).toBe('Notes not published')
  expect(shown('2030-01-02', true)).toBe('Notes published')
  expect(shown('2030-01-02', true, 'cancelled')).toBe('Canceled')
})

it('says of a draft that its date has passed, or with guests that it didn’t happen, and then promises no RSVPs', () => {
  const action = async () => null as never
  const shown = (past: boolean, parties: object[] = []) => {
    const event = { id: 'e', slug: 'chat', status: 'draft', mode: 'in-person', parties } as ManagedEvent
    return words(
      createElement(EventStatusNotice, { event, past, actions: { publish: action, restore: action }, restoring: null }),
    )
  }

  expect(shown(false)).toContain('people can RSVP')
  expect(shown(true)).toMatch(/This is a draft.*Its date has passed/)
  expect(shown(true)).not.toContain('RSVP')
  expect(shown(true, [{ state: 'going', rsvps: 1, people: 1 }])).toContain('This event didn’t happen')
})

it('has one navigation, with the pages of the open section, and gives moderators only their pages', () => {
  expect(words(createElement(OrganizeNav, { active: 'offers' }))).toBe(
    'Home Events People All people Messages Offers Conduct reports Library Settings Help',
  )
  expect(words(createElement(OrganizeNav, { active: 'mail' }))).toContain(
    'Settings Site Email Integrations Import and export Audit log',
  )
  const ofEvent = (edits: boolean) =>
    words(createElement(EventNav, { event: { id: 'e', slug: 'chat' }, active: 'guests', edits }))
  expect(ofEvent(true)).toBe(
    'Home Events Overview Guests Check-in Roles Emails Notes Edit Board People Library Settings Help',
  )
  expect(ofEvent(false)).toBe('Overview Guests Check-in Roles Notes Board Help')
})

it('names the lists of dead and broken links only while they are open or not empty', () => {
  expect(words(createElement(OrganizeNav, { active: 'library' }))).toContain('Contents Suggestions Settings')
  expect(words(createElement(OrganizeNav, { active: 'dead-links' }))).toContain('Suggestions Dead links Settings')
  const notice = (dead: number, unknown: number, links: string[]) =>
    words(createElement(LinkProblemsNotice, { checks: { dead, unknown }, broken: { links, hasMore: false } }))
  expect(notice(0, 0, [])).toBe('')
  expect(notice(2, 1, ['Raft'])).toBe('Fix 2 dead links Fix 1 broken [[link]]')
  expect(notice(0, 1, [])).toBe('Review 1 link that we couldn’t check')
})

it('counts the waitlist only if someone waits', () => {
  function hasWaitlist(change: object): boolean {
    const event = { going: 3, capacity: null, waiting: 0, pools: null, came: null, ...change }
    const figures = figuresOf({ event, past: false, invitees: null, topics: 0, ratings: null })
    return words(createElement(EventStatistics, { figures })).includes('waitlist')
  }
  const pools = {
    'in-person': { going: 0, capacity: null, waiting: 0 },
    online: { going: 3, capacity: 5, waiting: 0 },
  }

  expect([{}, { capacity: 5 }, { waiting: 1 }, { pools }].map(hasWaitlist)).toEqual([false, false, true, false])
})

it('shows three figures on the card, and the others among the details', () => {
  function shown(past: boolean, waiting: number): string[] {
    const event = { going: 13, capacity: 30, waiting, pools: null, came: 11 }
    const invitees = { invited: 32, declined: 2, unanswered: 23 }
    const figures = figuresOf({ event, past, invitees, topics: 6, leftOver: past ? 0 : 1, ratings: null })
    const further = furtherFigureRows(figures).map(({ value }) => words(createElement('div', null, value)))
    return [words(createElement(EventStatistics, { figures })), ...further]
  }

  expect(shown(false, 0)).toEqual([
    'going 13 of 30 topics 6 no answer 23',
    '2 can’t make it 32 invited 1 topic left over',
  ])
  expect(shown(false, 4)[0]).toBe('going 13 of 30 waitlist 4 topics 6')
  expect(shown(true, 0)).toEqual(['had a seat 13 came 11 rating none yet', '32 invited'])
})

it('folds the attendance table while nothing was counted', () => {
  function isFolded(came: number | null, page: number): boolean {
    const event = {
      id: 'e',
      title: 'Chat',
      startsAt: '2024-03-14T18:00:00Z',
      timeZone: 'UTC',
      came,
      cover: null,
      generatedCover: { accent: null, seed: 1 },
    }
    const props = { events: [{ event, rating: null }], page } as unknown as ComponentProps<typeof TurnoutTable>
    return renderToStaticMarkup(createElement(TurnoutTable, props)).includes('<summary>Past events in numbers')
  }

  expect([isFolded(null, 1), isFolded(4, 1), isFolded(null, 2)]).toEqual([true, false, false])
})
