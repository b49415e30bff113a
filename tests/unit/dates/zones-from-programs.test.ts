import { describe, expect, it } from 'vitest'
import { createEvent, editEvent, patchEvent } from '#domains/events/edit/api'
import { invitationBody } from '#domains/events/invitations/schema'
import { actByLink, createSeries, editSeries, previewSeries } from '#domains/events/pages/api'
import { anyEventBody, eventBody } from '#domains/events/schema'
import { seriesBody } from '#domains/events/series/schema'
import { runImport } from '#domains/import/run/api'
import { importOptions } from '#domains/import/schema'

const meeting = { title: 'Tea', startTime: '18:00', endTime: '19:00', mode: 'online', revision: 0 }
const event = { ...meeting, date: '2099-01-08' }
const series = { ...meeting, repeat: 'second', weekday: 'TH', from: '2099-01-01', ahead: 3, publishes: true }

describe.each([
  ['a new event', createEvent.body, event],
  ['a replaced event', editEvent.body, event],
  ['a partly changed event', patchEvent.body, {}],
  ['a new series', createSeries.body, series],
  ['a replaced series', editSeries.body, series],
  ['the preview of a series', previewSeries.body, series],
  ['a confirmed RSVP', actByLink.body, { action: 'confirm' }],
  ['an accepted invitation', invitationBody, {}],
  ['an import', runImport.body, {}],
  ['the command that imports', importOptions, {}],
])('%s', (_, schema, fields) => {
  it.each([
    ['Victoria', 'Australia/Sydney'],
    [' san_juan ', 'America/Argentina/San_Juan'],
    ['SAMOA', 'Pacific/Pago_Pago'],
    ['Victoria, BC', 'America/Vancouver'],
  ])('takes a program’s %j as %s', (typed, timeZone) => {
    expect(schema?.parse({ ...fields, timeZone: typed })).toMatchObject({ timeZone })
  })
})

it('still refuses a program’s name that no release took', () => {
  expect(patchEvent.body?.safeParse({ timeZone: 'San Jose' }).error?.message).toContain('can mean several time zones')
})

it.each([
  ['an event', eventBody, event],
  ['a past event', anyEventBody, event],
  ['a series', seriesBody, series],
])('asks in the form of %s which Victoria is meant', (_, schema, fields) => {
  expect(schema.safeParse({ ...fields, timeZone: 'Victoria' }).error?.message).toContain('can mean several time zones')
})
