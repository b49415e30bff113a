import { expect, it } from 'vitest'
import { eventLinkPreviewOf, nextEventLinkPreviewOf, siteLinkPreviewOf } from '#app/link-preview-metadata'
import { getEvent } from '#domains/events/pages/queries'
import type { EventPageView } from '#domains/events/view'
import { defaultSite } from '#domains/site/view-default-site'
import { visitor } from '#lib/auth/actor'
import { anEvent } from '#tests/support/community/factories'

const site = { ...defaultSite, tagline: 'We talk.' }
const times = { startsAt: '2999-09-23T18:00:00Z', endsAt: '2999-09-23T19:00:00Z', overAt: '2999-09-23T19:00:00Z' }

async function anEventPage(): Promise<EventPageView> {
  const event = await getEvent(visitor, (await anEvent({ capacity: 20, timeZone: 'UTC' })).slug)
  if (!event) throw new Error('The event isn’t public.')

  return { ...event, ...times }
}

const addressesOf = (event: EventPageView) =>
  [eventLinkPreviewOf(site, event), nextEventLinkPreviewOf(site, event, '')].map(({ twitter }) =>
    JSON.stringify(twitter),
  )

it('gives a picture a new address when it says something new', async () => {
  const event = await anEventPage()
  const changes: Partial<EventPageView>[] = [
    {},
    { startsAt: '2999-09-23T17:00:00Z' },
    { startsAt: '2999-09-22T18:00:00Z' },
    { status: 'cancelled' },
    { generatedCover: { accent: null, seed: event.generatedCover.seed + 1 } },
  ]

  expect(new Set(changes.flatMap((change) => addressesOf({ ...event, ...change }))).size).toBe(2 * changes.length)
})

it('keeps the address when seats are taken', async () => {
  const event = await anEventPage()

  expect(addressesOf({ ...event, going: 19 })).toEqual(addressesOf(event))
})

it('begins the words with a cancellation and the time', async () => {
  const event = await anEventPage()

  expect(eventLinkPreviewOf(site, event).description).toMatch(/^Monday, September 23, 2999, 6:00/)
  expect(eventLinkPreviewOf(site, { ...event, status: 'cancelled' }).description).toMatch(/^Canceled · Monday, Sep/)
  expect(nextEventLinkPreviewOf(site, event, 'Tea.').description).toMatch(/^Next: Monday, September 23.* · Tea\.$/)
  expect(nextEventLinkPreviewOf(site, null, 'Tea.').description).toBe('Tea.')
  expect(siteLinkPreviewOf(site).description).toBe('We talk.')
})

it('has no preview on a site for members only', async () => {
  const event = await anEventPage()
  const forMembers = { ...site, access: 'members' } as const
  const previews = [
    siteLinkPreviewOf(forMembers),
    eventLinkPreviewOf(forMembers, event),
    nextEventLinkPreviewOf(forMembers, event, 'Tea.'),
  ]

  for (const preview of previews) expect(Object.keys(preview)).toEqual(['description'])
})
