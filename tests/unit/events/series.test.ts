import { expect, it } from 'vitest'
import type { Repeat, Weekday } from '#domains/events/recurrence/rules'
import {
  describePattern,
  monthlyPatternOf,
  patternOf,
  recurrenceRuleOf,
  repeats,
  weekdays,
} from '#domains/events/recurrence/rules'
import { addDays, mapOldToNewDates, scheduleOf, seriesDateInPeriod } from '#domains/events/recurrence/rules-event-dates'
import {
  applySeriesSettings,
  findChangedSettings,
  formatSettingNames,
  overriddenSettingsOf,
  settingGroupsOf,
} from '#domains/events/recurrence/rules-inherited-settings'
import {
  type EventToNumber,
  numberedEventTitleOf,
  numberTitlesInOrder,
  seriesName,
} from '#domains/events/recurrence/rules-titles'
import { mergeSettings } from '#domains/events/rules-event-row'
import { recurrenceDays } from '#lib/calendar/recurrence'
import { seriesInput } from '#tests/support/community/series'

it('reads back every pattern that a form can make', () => {
  for (const repeat of repeats)
    for (const weekday of weekdays)
      for (const until of [null, '2027-12-31']) {
        const pattern = { repeat, weekday, until }
        expect(patternOf(recurrenceRuleOf(pattern))).toEqual(pattern)
      }
})

it.each([
  ['2027-01-14', 'Every month on the second Thursday'],
  ['2027-01-01', 'Every month on the first Friday'],
  ['2027-01-31', 'Every month on the last Sunday'],
])('finds the pattern of %s: %s', (day, words) => {
  expect(describePattern(monthlyPatternOf(day))).toBe(words)
})

it.each([
  ['Chat', null, ['Chat'], 'Chat'],
  ['Chat #07', null, [], 'Chat #07'],
  ['Chat #07', null, ['Chat #07', 'Chat #08', 'Tea #09'], 'Chat #09'],
  ['Tea #07', 'Chat #09', ['Chat #09'], 'Tea #09'],
  ['Chat', 'Chat #09', ['Chat #09'], 'Chat'],
])('gives an event of the series “%s” its title', (title, own, taken, expected) => {
  const [first] = numberTitlesInOrder(title, [{ title: null, numbering: 'next' }], taken)
  expect(own === null ? first : numberedEventTitleOf(title, own, taken)).toBe(expected)
})

it.each([
  ['Coffee Chat #07', 'Coffee Chat'],
  ['Coffee Chat 7: Clocks', 'Coffee Chat: Clocks'],
  ['Coffee Chat', 'Coffee Chat'],
  ['#7', '#7'],
])('calls the series “%s” %s', (title, name) => expect(seriesName(title)).toBe(name))

it.each([
  ['7 new 8', '7 8 9'],
  ['7 new 9 new', '7 8 9 10'],
  ['7 9 10', '7 9 10'],
  ['8 7 9', '7 8 9'],
  ['new 7 8', '7 8 9'],
  ['7! new 8', '7 8 9'],
  ['new 8! 7', '7 8 9'],
  ['7 8skipped 9next', '7 8 8'],
  ['19skipped 20skipped new', '19 20 19'],
])('numbers %s as %s', (before, after) => {
  const numberings: Record<string, EventToNumber['numbering']> = {
    '!': 'fixed',
    new: 'next',
    next: 'next',
    skipped: 'skipped',
  }
  const events = before.split(' ').map((one) => ({
    title: one === 'new' ? null : `#${Number.parseInt(one, 10)}`,
    numbering: numberings[one.replace(/\d+/, '')] ?? 'in-order',
  }))
  expect(numberTitlesInOrder('#7', events, []).join(' ').replaceAll('#', '')).toBe(after)
})

it('finds the same days as the recurrence rule, for every pattern', () => {
  const year = Array.from({ length: 53 }, (_, week) => addDays('2027-12-28', 7 * week))
  for (const repeat of repeats)
    for (const weekday of weekdays) {
      const schedule = scheduleOf({ repeat, weekday, until: '2028-12-15' }, '2028-01-12')
      const found = new Set(year.flatMap((day) => seriesDateInPeriod(schedule, day) ?? []))
      expect([...found]).toEqual([...recurrenceDays(schedule.rule, schedule.firstDate)])
      expect(schedule.firstDate >= '2028-01-12').toBe(true)
    }
})

it.each(['first-and-third', 'second-and-fourth'] as const)('starts %s on its next date, from any day', (repeat) => {
  const places = repeat === 'first-and-third' ? [1, 3] : [2, 4]
  const days = Array.from({ length: 460 }, (_, at) => addDays('2028-01-01', at))
  const wanted = days.filter(
    (day) => new Date(day).getUTCDay() === 4 && places.includes(Math.ceil(Number(day.slice(8)) / 7)),
  )

  for (const from of days.slice(0, 366)) {
    const { rule, firstDate } = scheduleOf({ repeat, weekday: 'TH', until: null }, from)
    expect([...recurrenceDays(rule, firstDate).take(4)]).toEqual(wanted.filter((day) => day >= from).slice(0, 4))
  }
})

it.each([
  ['weekly', 'automatic', 5],
  ['two-weekly', 'automatic', 10],
  ['first-and-third', 'automatic', 10],
  ['last', 'automatic', 14],
  ['weekly', '14', 14],
  ['weekly', '', null],
])('saves the invitation of a %s series, set to “%s”, as %s', (repeat, inviteDays, saved) => {
  expect(seriesInput({ repeat, inviteDays }).inviteDays).toBe(saved)
})

it('moves days to the new rule’s day in the same month or week, and leaves out those without one', () => {
  const on = (repeat: Repeat, weekday: Weekday, until: string | null = null) =>
    scheduleOf({ repeat, weekday, until }, '2027-01-01')
  expect([
    ...mapOldToNewDates(
      on('second', 'TH'),
      on('third', 'TH', '2027-02-28'),
      ['2027-01-14', '2027-03-11'],
      ['2027-02-11'],
    ),
  ]).toEqual([
    ['2027-01-14', '2027-01-21'],
    ['2027-02-11', '2027-02-18'],
  ])
  expect([...mapOldToNewDates(on('weekly', 'TH'), on('weekly', 'MO'), ['2027-01-14'], [])]).toEqual([
    ['2027-01-14', '2027-01-11'],
  ])
  // A skipped week is not a skipped month.
  expect([...mapOldToNewDates(on('weekly', 'TH'), on('first', 'TH'), [], ['2027-01-21'])]).toEqual([])
})

it('keeps the time of an event that has a date of its own', () => {
  const own = overriddenSettingsOf({ ownFields: ['joinUrl', 'date'] })
  expect([formatSettingNames(own), settingGroupsOf(own)]).toEqual(['date, time, and link', ['time', 'link']])
})

it('keeps the settings that someone edited on an event, and no place for an online one', () => {
  const when = { date: '2027-01-14', startTime: '18:00', endTime: '19:00', timeZone: 'UTC' }
  const event = {
    title: 'Chat',
    summary: '',
    ...when,
    mode: 'online',
    ...mergeSettings({ mode: 'online', joinUrl: 'https://example.org/own', capacity: 20 }),
  }
  const schedule = { rule: 'FREQ=WEEKLY;BYDAY=FR', firstDate: '2027-01-01' }
  const series = { ...event, ...schedule, startTime: '17:00', mode: 'in-person', place: 'Library', joinUrl: null }
  expect(findChangedSettings(event, series)).toEqual(['time', 'mode', 'place'])
  const keeping = (...ownFields: string[]) =>
    applySeriesSettings({ ...event, ownFields } as never, series, '2027-01-15', new Date(0)).row
  expect(keeping('date')).toMatchObject({ value: { ...when, place: 'Library', joinUrl: null } })
  expect(keeping('time')).toMatchObject({ value: { date: '2027-01-15', startTime: '18:00' } })
  expect(keeping('mode')).toMatchObject({
    value: { mode: 'online', place: null, joinUrl: event.joinUrl, startTime: '17:00' },
  })
})
