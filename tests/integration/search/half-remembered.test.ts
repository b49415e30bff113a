import { expect, it } from 'vitest'
import { scheduleUpcomingSampleEvents } from '#domains/sample/schedule-upcoming-events'
import { seedSample } from '#domains/sample/seed'
import { searchSite } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { accepted } from '#tests/integration/support/board'
import { askedAt, halfRemembered } from './half-remembered.ts'

async function firstThree(typed: string, now: Date): Promise<string[]> {
  const { results } = accepted(await searchSite(visitor, typed, 1, now))
  return results.slice(0, 3).map(({ title }) => title)
}

it('has the answer among the first three for 36 of 40 half-remembered queries', async () => {
  await seedSample(askedAt)
  await scheduleUpcomingSampleEvents(askedAt)
  const missed: string[] = []
  for (const [typed, meant] of halfRemembered)
    if (!(await firstThree(typed, askedAt)).includes(meant)) missed.push(typed)
  expect(halfRemembered).toHaveLength(40)
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(4)
})

it.each(['2027-04-15', '2027-05-20', '2027-06-02'])('finds the paper of last spring first on %s', async (day) => {
  const now = new Date(`${day}T20:00:00Z`)
  await seedSample(now)
  for (const typed of ['that paper somebody mentioned in spring', 'the paper from last spring'])
    expect((await firstThree(typed, now))[0], typed).toBe('The Tail at Scale')
})
