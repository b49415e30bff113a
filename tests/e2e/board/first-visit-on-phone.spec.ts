import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { bottomBar } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { addNameAs } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test.use({ viewport: { width: 390, height: 844 } })

test('a guest on a phone votes before giving a name, finds the new topic, and loses no half-written note', async ({
  page,
  browser,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('A first hour')
  const command = async (data: object) => {
    const response = await page.request.post(`/api/boards/${id}/commands`, { data: { id: newId(), ...data } })
    expect(response.ok(), await response.text()).toBe(true)
  }
  const ids = Array.from({ length: 12 }, newId)
  for (const [at, topicId] of ids.entries()) await command({ id: topicId, type: 'propose', title: `Topic ${at + 1}` })
  await command({ type: 'set-phase', phase: 'voting' })
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } })
  const phone = await context.newPage()
  await phone.goto(`/events/${slug}/board`)
  await expect(phone.locator('.connection.on')).toBeVisible()

  await phone.getByRole('button', { name: 'Vote for Topic 12' }).click()
  await addNameAs(phone, 'Gus', 'Vote')
  await expect(phone.getByRole('button', { name: 'Take back your vote for Topic 12' })).toBeInViewport()
  await expect(phone.getByText('2 votes left', { exact: true })).toBeVisible()

  await phone.evaluate(() => scrollTo(0, 0))
  await phone.getByRole('button', { name: 'Propose', exact: true }).click()
  await phone.getByRole('dialog').getByLabel('What should we talk about?').fill('Far below')
  await phone.getByRole('dialog').getByRole('button', { name: 'Propose', exact: true }).click()
  await expect(phone.locator('.topic-added')).toBeInViewport()
  await expect(phone.getByRole('heading', { name: 'Far below' })).toBeInViewport()
  await phone.getByRole('button', { name: 'See it' }).click()
  await expect(phone.getByRole('heading', { name: 'Far below' })).toBeFocused()
  await expect(phone.getByRole('button', { name: 'See it' })).toBeHidden()

  await command({ type: 'set-phase', phase: 'discussing' })
  await expect(phone.locator('#stage')).toBeInViewport()
  await expect(phone.locator('.vote')).toHaveCount(0)
  const timeboxId = newId()
  await command({ id: timeboxId, type: 'start-topic', topicId: ids[0] })
  await phone.getByRole('button', { name: 'Turn on alerts' }).click()
  await expect(phone.getByRole('button', { name: 'Alerts', exact: true })).toBeVisible()
  await phone.reload()
  await expect(phone.getByRole('button', { name: 'Alerts', exact: true })).toBeVisible()
  await command({ type: 'end-timebox', timeboxId })
  await expect(phone.locator('.thumbs').getByRole('button', { name: 'Thumb up: more time' })).toBeInViewport()
  const bar = bottomBar(phone)
  await expect(bar.getByRole('button', { name: 'Thumb up: more time' })).toBeHidden()
  await phone.getByRole('heading', { name: 'Far below' }).scrollIntoViewIfNeeded()
  const top = async (name: string) => (await bar.getByRole('button', { name }).boundingBox())?.y
  await expect(bar.getByRole('button', { name: 'Thumb up: more time' })).toBeVisible()
  expect(await top('Thumb up: more time')).toBeLessThan((await top('Raise hand')) ?? 0)

  await bar.getByRole('button', { name: 'Add a note' }).click()
  await phone.keyboard.type('Half a th')
  await command({ type: 'finish-topic', timeboxId })
  await expect(phone.getByText('Waiting for the moderator')).toBeVisible()
  const notes = phone.getByRole('region', { name: 'Notes' })
  await expect(notes.getByLabel('Add a note to Topic 1', { exact: true })).toBeFocused()
  await phone.keyboard.type('ought')
  await phone.keyboard.press('Enter')
  await expect(notes.getByRole('listitem')).toContainText(['Half a thought'])
  await phone.getByText('Discussed · 1').click()
  await expect(phone.getByText('Notes · 1')).toBeVisible()
  await context.close()
})
