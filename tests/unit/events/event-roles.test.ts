import { expect, it } from 'vitest'
import { applySeriesSettings, findChangedSettings } from '#domains/events/recurrence/rules-inherited-settings'
import { unfilledRoleCountsOf } from '#domains/events/roles/rules'
import { openRolesPhrase, rolesPhrase } from '#domains/events/roles/view'
import { mergeSettings } from '#domains/events/rules-event-row'
import { eventBody } from '#domains/events/schema'

const noneWanted = { wantedModerators: 0, wantedNoteTakers: 0, wantedHosts: 0, wantedSpeakers: 0 }

const typed = {
  title: 'Chat',
  date: '2099-07-09',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'UTC',
  mode: 'online',
}

it('reads a blank field as none, and keeps what a request leaves out', () => {
  const saved = mergeSettings(eventBody.parse({ ...typed, wantedHosts: '2', wantedSpeakers: '1' }))
  expect(saved).toMatchObject({ ...noneWanted, wantedHosts: 2, wantedSpeakers: 1 })
  expect(mergeSettings(eventBody.parse({ ...typed, wantedHosts: '' }), saved)).toMatchObject({
    wantedHosts: 0,
    wantedSpeakers: 1,
  })
  for (const wantedHosts of ['-1', '21', 'two', '1.5']) {
    const read = eventBody.safeParse({ ...typed, wantedHosts })
    expect(read.error?.issues).toMatchObject([{ path: ['wantedHosts'], message: 'Enter a number from 0 to 20.' }])
  }
})

it('follows the roles of a series, unless they were changed on the event', () => {
  const times = { startTime: '18:00', endTime: '19:00', timeZone: 'UTC', date: '2099-07-09' }
  const place = { mode: 'online' as const, place: null, joinUrl: null, capacity: null }
  const event = { title: 'Chat', summary: '', ...times, ...place, ...mergeSettings({ mode: 'online' }) }
  const series = { ...event, wantedHosts: 2, wantedSpeakers: 1, rule: 'FREQ=WEEKLY;BYDAY=TH', firstDate: times.date }
  expect(findChangedSettings(event, series)).toEqual(['wantedHosts', 'wantedSpeakers'])
  const { row } = applySeriesSettings(
    { ...event, ownFields: ['wantedHosts'] } as never,
    series,
    times.date,
    new Date(0),
  )
  expect(row).toMatchObject({ value: { wantedHosts: 0, wantedSpeakers: 1 } })
})

it('needs no one beyond the number wanted, nor for an event that is over or canceled', () => {
  const now = new Date('2027-01-14T18:00:00Z')
  const event = {
    ...noneWanted,
    wantedHosts: 3,
    wantedSpeakers: 1,
    status: 'published',
    overAt: new Date(+now + 1),
  } as const
  const taken = { moderator: 1, 'note-taker': 0, host: 1, speaker: 2 }
  expect(unfilledRoleCountsOf(event, taken, now)).toEqual({ moderator: 0, 'note-taker': 0, host: 2, speaker: 0 })
  expect(openRolesPhrase(unfilledRoleCountsOf(event, taken, now))).toBe('2 hosts')
  for (const change of [{ status: 'cancelled' }, { status: 'draft' }, { overAt: now }] as const)
    expect(openRolesPhrase(unfilledRoleCountsOf({ ...event, ...change }, taken, now))).toBe('')
})

it('says what someone does in a sentence', () => {
  expect(rolesPhrase(['host'])).toBe('hosting')
  expect(rolesPhrase(['moderator', 'note-taker', 'speaker'])).toBe('moderating, taking notes, and speaking')
})
