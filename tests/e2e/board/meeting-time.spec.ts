import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { inMinutes } from '#tests/support/community/meeting'
import { aMeeting, query } from '#tests/support/database/dump'
import { sendCommand } from '#tests/support/sites/requests'
import { signInAs } from '#tests/support/sites/site'

test('voting early is not the meeting, and open pages follow its start and its close', async ({ page, browser }) => {
  const { id, slug } = await aMeeting('Coffee by the clock', inMinutes(60))
  const setPhase = (phase: string) => sendCommand(page.request, id, { type: 'set-phase', phase })
  await signInAs(page, 'organizer')
  await setPhase('voting')
  await page.goto(`/events/${slug}/board`)
  const changeTime = page.getByRole('link', { name: 'Change the time' })
  await expect(changeTime).toHaveAttribute('href', `/organize/events/${id}/edit`)

  const visitor = await browser.newPage()
  await visitor.clock.install()
  await visitor.goto(`/events/${slug}`)
  const liveNow = visitor.getByText('Live now')
  await expect(liveNow).toBeHidden()

  const move = 'UPDATE "Event" SET "startsAt" = $2, revision = revision + 1 WHERE id = $1'
  await query(move, id, inMinutes(-1).startsAt)
  await expect(changeTime).toBeHidden({ timeout: 30_000 })
  // Repeated, because the page only starts to count once its scripts have loaded.
  await expect(async () => {
    await visitor.clock.fastForward('45:00')
    await expect(liveNow).toBeVisible({ timeout: 5_000 })
  }).toPass()

  await setPhase('closed')
  await expect(page.getByRole('heading', { name: 'What’s your takeaway?' })).toBeVisible()
  await expect(page.getByText('This event hasn’t started yet')).toBeHidden()
  await visitor.clock.fastForward('00:15')
  await expect(liveNow).toBeHidden()
  await visitor.close()
})
