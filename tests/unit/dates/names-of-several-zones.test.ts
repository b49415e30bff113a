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
const namesOfSeveralZones = ['Victoria', ' san_juan ', 'SAMOA', 'San Jose']

describe.each([
  ['the form of an event', eventBody, event],
  ['the form of a past event', anyEventBody, event],
  ['the form of a series', seriesBody, series],
  ['a new event', createEvent.body, event],
  ['an edit of an event by POST', editEvent.body, event],
  ['an edit of an event by PATCH', patchEvent.body, {}],
  ['a new series', createSeries.body, series],
  ['an edit of a series', editSeries.body, series],
  ['the preview of a series', previewSeries.body, series],
  ['an import', runImport.body, {}],
  ['the command that imports', importOptions, {}],
])('%s', (_, schema, fields) => {
  it.each(namesOfSeveralZones)('refuses %j', (timeZone) => {
    expect(schema?.safeParse({ ...fields, timeZone }).error?.message).toContain('can mean several time zones')
  })

  it('takes a name with one meaning', () => {
    expect(schema?.parse({ ...fields, timeZone: 'Victoria, BC' })).toMatchObject({ timeZone: 'America/Vancouver' })
  })
})

// A guest's zone only adds a second time to emails, so it mustn't cost them their seat.
it.each([
  ['a confirmed RSVP', actByLink.body, { action: 'confirm' }],
  ['an accepted invitation', invitationBody, {}],
])('guesses no zone for %s', (_, schema, fields) => {
  for (const timeZone of namesOfSeveralZones)
    expect(schema?.parse({ ...fields, timeZone })).toHaveProperty('timeZone', undefined)
})
