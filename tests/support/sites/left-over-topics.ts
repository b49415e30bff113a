import type { APIRequestContext } from '@playwright/test'
import { hourMs } from '#lib/time/lengths'
import { timesInUtc } from '#tests/support/community/meeting'
import { aMeeting } from '#tests/support/database/dump'
import { sendCommand } from '#tests/support/sites/requests'

/** Two events, of which the first has left the topics Tea and Naps over. No other test has events within a year of them. */
export async function twoTopicsLeftOver(organizer: APIRequestContext) {
  const on = (date: string) => timesInUtc(new Date(`${date}T18:00Z`), hourMs)
  const last = await aMeeting('With topics to spare', on('2150-01-01'))
  const next = await aMeeting('With room for them', on('2150-02-01'))

  const moderate = (command: object) => sendCommand(organizer, last.id, command)
  for (const title of ['Tea', 'Naps']) await moderate({ type: 'propose', title })
  await moderate({ type: 'set-phase', phase: 'closed' })

  return { last, next }
}
