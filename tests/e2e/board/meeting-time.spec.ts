import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { signInAs } from '#tests/support/sites/site'

const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000)

test('voting early is not the meeting, and open pages follow its start and its close', async ({ page, browser }) => {
  const { id, slug } = await aMeeting('Coffee by the clock', { startsAt: inMinutes(60), endsAt: inMinutes(120) })
  const setPhase = async (phase: string) => {
    const data = { id: newId(), type: 'set-phase', phase }
    await expect(await page.request.post(`/api/boards/${id}/commands`, { data })).toBeOK()
  }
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
  await rowsOf(await siteDatabase(), move, [id, inMinutes(-1)])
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
