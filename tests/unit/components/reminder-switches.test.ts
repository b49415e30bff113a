import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { ReminderSwitches } from '#components/events/messages/reminder-switches.tsx'

const hour = 3600_000

it('promises no reminder for a time that has passed', () => {
  const shown = (inHours: number) => {
    const at = new Date(Date.now() + inHours * hour)
    const reminders = [{ reminder: 'day' as const, on: true, offForSite: false, at, over: false, sent: 0 }]
    const event = { id: 'e', timeZone: 'UTC' }
    return renderToStaticMarkup(createElement(ReminderSwitches, { reminders, event, action: async (state) => state }))
  }
  expect(shown(5)).toContain('If you move the event, this moves too.')
  expect(shown(-5)).toMatch(/Was due .+\. Guests who got their seat since don’t need it\./)
})
