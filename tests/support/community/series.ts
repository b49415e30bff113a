import { type SeriesInput, seriesBody } from '#domains/events/series/schema'

const typed = {
  title: 'Coffee Chat #07',
  summary: 'Bring a *question*.',
  repeat: 'second',
  weekday: 'TH',
  from: '2099-01-01',
  until: '',
  startTime: '18:00',
  endTime: '19:00',
  timeZone: 'America/Los_Angeles',
  mode: 'online',
  place: '',
  joinUrl: 'https://meet.example.org/chat',
  joinDetails: '',
  capacity: '20',
  ahead: '3',
  publishes: 'true',
}

/** The form of a series on second Thursdays from 2099 on, three events ahead. */
export function seriesInput(change: Partial<Record<keyof SeriesInput, string>> = {}): SeriesInput {
  return seriesBody.parse({ ...typed, ...change })
}
