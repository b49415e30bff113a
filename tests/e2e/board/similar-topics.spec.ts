import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { openMenu } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test('a visitor votes for a similar topic instead, and a double click calls only one speaker', async ({
  page,
  browser,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('What is like it')
  const phone = await (await browser.newContext({ viewport: { width: 390, height: 844 } })).newPage()
  const bo = await browser.newContext()
  const people = [phone, bo].map((who) => ({ who, participantId: newId() }))
  const run = async (who: Pick<Page, 'request'>, command: object) => {
    const answer = await who.request.post(`/api/boards/${id}/commands`, { data: { id: newId(), ...command } })
    expect(answer.status()).toBe(200)
  }
  for (const [at, { who, participantId }] of people.entries()) {
    const data = { id: participantId, name: ['Ana', 'Bo'][at] }
    expect((await who.request.post(`/api/boards/${id}/participants`, { data })).ok()).toBe(true)
  }
  const topicId = newId()
  const title = 'How far do sundials differ?'
  await run(bo, { id: topicId, type: 'propose', title })
  for (const one of [page, phone]) {
    await one.goto(`/events/${slug}/board`)
    await expect(one.locator('.connection.on')).toBeVisible()
  }

  const pageField = page.getByLabel('What should we talk about?')
  await page.context().setOffline(true)
  const lookup = page.waitForEvent('requestfailed', (request) => request.url().includes('/similar'))
  await pageField.fill('sundial differ')
  await lookup
  await pageField.press('Tab')
  await page.context().setOffline(false)
  await pageField.fill('sundials that differ')
  await page.getByRole('button', { name: `Vote for this instead: ${title}` }).click()
  await expect(pageField).toBeFocused()
  await expect(pageField).toHaveValue('')
  await expect(page.getByText('2 votes left', { exact: true })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Similar topics' })).toBeHidden()

  await run(page, { type: 'set-phase', phase: 'voting' })
  await expect(phone.getByRole('heading', { name: 'Pick your favorites' })).toBeVisible()
  await phone.getByRole('button', { name: 'Propose', exact: true }).click()
  const field = phone.getByRole('dialog').getByLabel('What should we talk about?')
  const send = phone.getByRole('dialog').getByRole('button', { name: 'Propose', exact: true })
  const place = await send.boundingBox()
  await field.fill('sundial differ')
  await expect(phone.getByRole('region', { name: 'Similar topics' })).toBeInViewport()
  expect(await send.boundingBox(), 'nothing moves under the finger').toEqual(place)
  await expect(field).toBeFocused()
  await expect(phone.locator('[aria-live=polite]')).toContainText('1 similar topic.')
  await phone.getByRole('button', { name: `Vote for this instead: ${title}` }).click()
  await expect(phone.getByRole('dialog')).toBeHidden()
  await expect(phone.getByText('No votes left', { exact: true })).toBeVisible()
  await expect(phone.getByRole('button', { name: `Take back your vote for ${title}` })).toBeVisible()

  await run(page, { type: 'set-phase', phase: 'discussing' })
  await run(page, { type: 'start-topic', topicId })
  for (const { who, participantId } of people) await run(who, { type: 'raise-hand', topicId, participantId })
  await page.getByRole('button', { name: 'Next speaker: Ana' }).dblclick()
  await expect(page.getByText('Ana is speaking')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Next speaker: Bo' })).toBeVisible()

  await openMenu(page)
  const files = page.waitForEvent('download')
  await page.getByRole('link', { name: 'CSV' }).click()
  expect((await files).suggestedFilename()).toBe(`${slug}-board.csv`)
  for (const context of [phone.context(), bo]) await context.close()
})
