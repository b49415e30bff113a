import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { OrganizeEventLink } from '#components/events/organize-event-link.tsx'
import { type Actor, visitor } from '#lib/auth/actor'

const member = { kind: 'member', role: 'member' } as Actor
const organizer = { kind: 'member', role: 'organizer' } as Actor

const shown = (actor: Actor, { moderates = false, past = false } = {}) =>
  renderToStaticMarkup(<OrganizeEventLink actor={actor} event={{ id: 'e', moderates }} past={past} />)

it.each([{}, { moderates: true }, { past: true }])('leads an organizer to the overview: %o', (state) => {
  expect(shown(organizer, state)).toMatch(/href="\/organize\/events\/e".*Manage event/)
})

it('leads a moderator to the guest list', () => {
  expect(shown(member, { moderates: true })).toMatch(/href="\/organize\/events\/e\/guests".*See who’s going/)
  expect(shown(member, { moderates: true, past: true })).toContain('See who RSVP’d')
})

it('shows others nothing', () => {
  expect([shown(member), shown(visitor)]).toEqual(['', ''])
})
