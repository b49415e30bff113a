import { onTestFinished } from 'vitest'
import { inMinutes, type Meeting } from '#tests/support/community/meeting'
import { aMeeting, postponeMeeting } from '#tests/support/database/dump'

/** An event that starts in so many minutes. It is postponed after the test, since later files expect the sample's next event. */
export async function aMeetingIn(minutes: number, title: string, change: object = {}): Promise<Meeting> {
  const event = await aMeeting(title, { ...inMinutes(minutes), ...change })
  onTestFinished(() => postponeMeeting(event.id))
  return event
}
