import type { SettingName } from '#domains/events/schema-settings'

/** A value for every setting of a hybrid event, as a form sends it. None is the setting's `initial`. */
export const filledSettings: Record<SettingName, string> = {
  place: 'Room 5',
  joinUrl: 'https://meet.example.org/chat',
  joinDetails: 'Passcode: mocha',
  capacity: '20',
  separateSeats: 'yes',
  onlineSeats: '30',
  plusOnes: '2',
  rsvpHours: '24',
  approves: 'on',
  questions: 'Do you want lunch?',
  wantedModerators: '1',
  wantedNoteTakers: '1',
  wantedHosts: '2',
  wantedSpeakers: '3',
  with: JSON.stringify([{ name: 'Acme' }]),
}
