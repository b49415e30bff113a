import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { bottomBar, choosePhase } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, postponeMeeting } from '#tests/support/database/dump'
import { signInAs } from '#tests/support/sites/site'

test('a guest corrects their name and hands the phone on, and an organizer reopens the board', async ({
  page,
  browser,
  baseURL,
}) => {
  const startsAt = new Date(Date.now() - 600_000)
  const times = { startsAt, endsAt: new Date(+startsAt + 3_600_000) }
  const { id, slug } = await aMeeting(`Coffee on one phone ${newId().slice(0, 8)}`, times)
  const phone = await (
    await browser.newContext({ baseURL: baseURL ?? '', viewport: { width: 390, height: 664 } })
  ).newPage()
  const join = async (name: string) => {
    await phone.getByLabel('Your name').fill(name)
    await phone.getByRole('button', { name: 'Join', exact: true }).click()
  }
  const dialog = phone.getByRole('dialog')
  const openNameForm = async (name: string) => {
    await phone.getByRole('button', { name: /^People on this board/ }).click()
    await expect(dialog).toContainText(`You’re here as ${name}.`)
    await dialog.getByRole('button', { name: 'Change name' }).click()
  }
  const typo = 'Jhon Wolfeschlegelsteinhausenbergerdorff-Featherstonehaugh'
  await phone.goto(`/events/${slug}/board`)
  await join(typo)

  await openNameForm(typo)
  await dialog.getByLabel('Your name').fill(' ')
  await dialog.getByRole('button', { name: 'Save name' }).click()
  await expect(dialog).toContainText('Enter your name.')
  expect([...(await axeFindings(phone)), ...(await sidewaysFindings(phone))]).toEqual([])
  await dialog.getByLabel('Your name').fill('John')
  await dialog.getByRole('button', { name: 'Save name' }).click()

  await openNameForm('John')
  await dialog.getByRole('button', { name: 'Join as someone else' }).click()
  await expect(bottomBar(phone).getByLabel('Your name')).toBeVisible()
  await phone.reload()
  await join('Mary')
  await openNameForm('Mary')
  await dialog.getByRole('button', { name: 'Cancel' }).click()

  await signInAs(page, 'organizer')
  await page.request.post(`/api/boards/${id}/commands`, { data: { id: newId(), type: 'set-phase', phase: 'closed' } })
  await page.goto(`/events/${slug}`)
  await expect(page.getByRole('heading', { name: 'This event is over' })).toBeVisible()
  await expect(page.getByText('2 people came')).toBeVisible()
  await page.goto(`/events/${slug}/board`)
  await choosePhase(page, 'Reopen the board')
  await expect(phone.getByRole('button', { name: 'Propose', exact: true })).toBeVisible()

  // A live event would lead the home page of other tests.
  await postponeMeeting(id)
})
