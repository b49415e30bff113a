import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { EventStatusNotice } from '#components/events/overview/event-status-notice.tsx'
import type { ManagedEvent } from '#domains/events/pages/queries'

const act = async () => ({ failure: null, values: {} })
const shown = (change: object, past = false) => {
  const event = { id: 'e', status: 'draft', mode: 'online', joinUrl: null, parties: [], ...change }
  return renderToStaticMarkup(
    createElement(EventStatusNotice, {
      event: event as unknown as ManagedEvent,
      past,
      restoring: null,
      actions: { publish: act, restore: act },
    }),
  )
}
const warning = 'There’s no link to join yet.'

it.each(['online', 'hybrid'])('warns if an %s event has no link to join, before and after publishing', (mode) => {
  expect(shown({ mode })).toContain(warning)
  expect(shown({ mode })).toContain('Publish without a link')
  expect(shown({ mode, status: 'published' })).toContain(warning)
})

it('does not warn if there is a link or none is needed', () => {
  for (const change of [{ joinUrl: 'https://meet.example.org/a' }, { mode: 'in-person' }])
    expect(shown(change)).not.toContain('link')
  expect(shown({}, true)).not.toContain(warning)
  expect(shown({ status: 'cancelled' })).not.toContain(warning)
})
