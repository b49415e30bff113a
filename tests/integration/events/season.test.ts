import fc from 'fast-check'
import { expect, inject, it, onTestFinished } from 'vitest'
import { installClock } from '#tests/season/clock'
import { playSeason } from '#tests/season/season'
import { emptyDatabase, switchDatabase } from '#tests/support/other-database'

// A few seasons. `npm run faults -- --only season --seeds 200` plays more.

it('keeps seats, emails, calendars, secrets and counts right through random seasons', async () => {
  const url = await emptyDatabase(inject('database').template)
  onTestFinished(await installClock(url))
  await switchDatabase(url)
  const { seed: first = 1 } = fc.readConfigureGlobal()
  const played: string[] = []
  for (let seed = first; seed < first + 8; seed++) {
    const { history, breach } = await playSeason(seed)
    expect(breach, `Season ${seed}:\n${history.join('\n')}\n`).toBeNull()
    played.push(...history)
  }
  // The invariants would also hold if nothing happened.
  const changes = ['event-changed', 'event-restored', 'invitation-changed']
  for (const kind of ['rsvp-confirmed', 'rsvp-waitlisted', 'event-reminder', ...changes])
    expect(played.join('\n')).toContain(`(${kind})`)
}, 600_000)
