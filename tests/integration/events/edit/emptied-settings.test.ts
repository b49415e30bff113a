import { describe, expect, it } from 'vitest'
import { commonEventFormValuesOf } from '#components/events/edit/event-form-values.ts'
import { editEvent } from '#domains/events/edit/commands'
import { editEventByRequest } from '#domains/events/edit/commands-api'
import { eventPatchBody, eventPostBody } from '#domains/events/edit/schema'
import { toEditableEvent } from '#domains/events/edit/view'
import { anyEventBody } from '#domains/events/schema'
import { eventSettings, pick, settingNames, settingsUnusedIn } from '#domains/events/schema-settings'
import { editSeries } from '#domains/events/series/commands'
import { editSeriesByRequest } from '#domains/events/series/commands-api'
import { getEditableSeries } from '#domains/events/series/queries'
import { seriesBody, seriesEditBody } from '#domains/events/series/schema'
import { db } from '#lib/db/client'
import { filledSettings } from '#tests/integration/events/edit/filled-settings'
import { threeEvents } from '#tests/integration/support/three-events'
import { valued } from '#tests/support/community/factories'

const readEvent = (id: string) => db().event.findUniqueOrThrow({ where: { id } })
const readSeries = (id: string) => db().series.findUniqueOrThrow({ where: { id } })

/** Each way saves a change, and returns the rows that should have it. */
const ways = {
  async 'the form of an event'({ olga, first }, change) {
    const event = await readEvent(first)
    const typed = { ...commonEventFormValuesOf(event), date: event.date, ...change }
    valued(await editEvent(olga, first, event.revision, anyEventBody.parse(typed)))
    return [await readEvent(first)]
  },
  async 'an edit of an event by API'({ olga, first }, change) {
    const request = eventPostBody.parse({ ...toEditableEvent(await readEvent(first)), ...change })
    valued(await editEventByRequest(olga, first, request, 'ignored'))
    return [await readEvent(first)]
  },
  async 'a partial edit of an event'({ olga, first }, change) {
    valued(await editEventByRequest(olga, first, eventPatchBody.parse(change), 'refused'))
    return [await readEvent(first)]
  },
  async 'the form of a series'({ olga, id, first }, change) {
    const series = await readSeries(id)
    const schedule = { repeat: 'second', weekday: 'TH', from: '2099-01-01', ahead: '1', publishes: 'true' }
    const typed = { ...commonEventFormValuesOf(series), ...schedule, ...change }
    valued(await editSeries(olga, id, series.revision, seriesBody.parse(typed)))
    return [await readSeries(id), await readEvent(first)]
  },
  async 'an edit of a series by API'({ olga, id, first }, change) {
    const request = seriesEditBody.parse({ ...valued(await getEditableSeries(olga, id)), ...change })
    valued(await editSeriesByRequest(olga, id, request))
    return [await readSeries(id), await readEvent(first)]
  },
} satisfies Record<string, (made: Awaited<ReturnType<typeof threeEvents>>, change: object) => Promise<object[]>>

describe.each(Object.entries(ways))('%s', (way, save) => {
  it.each([
    ['online', 'place'],
    ['in-person', 'joinDetails'],
  ])('resets the settings that don’t fit an event that is %s', async (mode, example) => {
    const made = await threeEvents({ mode: 'hybrid', ...filledSettings, ahead: '1' })

    for (const row of await save(made, { mode })) {
      const reset = settingNames.filter((name) => row[name] === eventSettings[name].initial)
      expect(reset).toEqual(settingsUnusedIn(mode))
      expect(reset).toContain(example)
    }
  })

  it.each(way.startsWith('the form') ? [''] : ['', null])('empties every setting that is sent as %j', async (blank) => {
    const filled = { mode: 'hybrid', ...filledSettings }
    const made = await threeEvents({ ...filled, ahead: '1' })

    for (const name of settingNames) {
      const { initial } = eventSettings[name]
      for (const row of await save(made, filled)) expect(row[name], `${name} is filled`).not.toEqual(initial)

      // Only an online event may have no place.
      const change = name === 'place' ? { mode: 'online', place: blank } : { [name]: blank }
      for (const row of await save(made, change)) expect.soft(pick(row, [name])).toEqual({ [name]: initial })
    }
  })
})

it('empties the number of online seats, and keeps them separate, if an edit sends nothing else about seats', async () => {
  const made = await threeEvents({ mode: 'hybrid', ...filledSettings })
  const [event] = await ways['an edit of an event by API'](made, { separateSeats: undefined, onlineSeats: '' })

  expect(event).toMatchObject({ separateSeats: true, onlineSeats: null })
})
