import { expect, type Page } from '@playwright/test'
import { bottomBar } from '#tests/e2e/support/board-page'
import type { ApiBoard } from '#tests/support/board/api-board'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { freshAddress, signInAs, signInByMail } from '#tests/support/sites/site'
import { openAs, test, topicField } from './boards.ts'

// Unsent input is kept during reloads and network outages.

/** Opens a board with one topic as a guest. Returns a function that counts the guest's saved votes. */
async function openVote(page: Page, board: ApiBoard): Promise<() => Promise<number>> {
  await board.moderate({ type: 'propose', title: 'Apples' })
  await openAs('guest', page, board)
  return async () => (await board.read(page.request)).me.votes.length
}

/** Spares the pause before the next try, which has grown with each failure. */
async function comeBackOnline(page: Page): Promise<void> {
  await page.evaluate(() => dispatchEvent(new Event('online')))
}

test('missed events are listed again if the browser discards the page', async ({ page, aBoard }) => {
  const board = await aBoard('Discarded')
  await openVote(page, board)
  await page.goto('/conduct')
  // Pretends that the board was left a minute ago.
  const older = await page.evaluate(() => {
    const key = Object.keys(sessionStorage).find((name) => name.includes(' seen '))
    const kept = JSON.parse(sessionStorage.getItem(key ?? '') ?? '{}')
    sessionStorage.setItem(key ?? '', JSON.stringify({ ...kept, at: kept.at - 60_000 }))
    return typeof kept.at
  })
  expect(older).toBe('number')
  const topicId = await board.moderate({ type: 'propose', title: 'Berries' })
  await board.setPhase('discussing')
  await board.moderate({ type: 'start-topic', topicId })
  await page.goto(board.url)
  const missed = page.getByRole('button', { name: 'While you were away' })
  await missed.click()
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([
    'The discussion started.',
    /^Now it’s “.Berries.”\.$/,
    /^“.Berries.” was proposed\.$/,
  ])
  await page.keyboard.press('Escape')
  await page.reload()
  await expect(page.locator('.connection.on')).toBeVisible()
  await expect(missed).toBeHidden()
})

test('an unsent vote and half-typed text survive a reload', async ({ page, aBoard }) => {
  const votes = await openVote(page, await aBoard('Kept over a reload'))
  await page.route('**/commands', (route) => route.abort())
  await page.getByRole('button', { name: 'Vote for Apples' }).click()
  await expect(bottomBar(page).getByText('2 votes left')).toBeVisible()
  const title = topicField(page)
  await title.fill('Half a th')
  await page.getByRole('button', { name: 'Add details' }).click()
  await page.getByLabel('Details').fill('It began when')
  const anonymously = page.getByLabel('Post anonymously')
  await anonymously.check()

  await page.reload()
  // The vote is still shown, although the server does not know it yet.
  await expect(bottomBar(page).getByText('2 votes left')).toBeVisible()
  expect(await votes()).toBe(0)
  await expect(title).toHaveValue('Half a th')
  await expect(page.getByLabel('Details')).toHaveValue('It began when')
  // A draft for an anonymous topic must not be posted under a name.
  await expect(anonymously).toBeChecked()
  await page.unroute('**/commands')
  await comeBackOnline(page)
  await expect.poll(votes).toBe(1)

  await title.press('End')
  await title.pressSequentially('ought')
  await page.getByRole('button', { name: 'Propose', exact: true }).last().click()
  await expect(page.getByText('Half a thought')).toBeVisible()
  await expect(page.getByText('Your topic, anonymous')).toBeVisible()
  await page.reload()
  await expect(page.getByText('Half a thought')).toBeVisible()
  // Sent text is no longer a draft, and the vote counts once.
  await expect(title).toHaveValue('')
  await expect(page.getByLabel('Details')).toHaveValue('')
  await expect(anonymously).not.toBeChecked()
  expect(await votes()).toBe(1)
})

test('votes and text from an outage are sent when the network returns', async ({ page, aBoard }) => {
  const board = await aBoard('Kept over an outage')
  const votes = await openVote(page, board)
  await page.context().setOffline(true)
  await page.getByRole('button', { name: 'Vote for Apples' }).click()
  const title = topicField(page)
  await title.fill('Sent from a tunnel')
  await page.getByRole('button', { name: 'Propose', exact: true }).last().click()
  await title.fill('Half a th')
  await expect(bottomBar(page).getByText('2 votes left')).toBeVisible()
  await page.context().setOffline(false)
  await expect.poll(votes, { timeout: 30_000 }).toBe(1)
  await expect(page.locator('.connection.on')).toBeVisible({ timeout: 30_000 })
  await expect(page.getByText('Sent from a tunnel')).toHaveCount(1)
  await expect(title).toHaveValue('Half a th')

  await test.step('a half-typed note outlasts an outage too', async () => {
    const topicId = await board.moderate({ type: 'propose', title: 'Berries' })
    await board.setPhase('discussing')
    await board.moderate({ type: 'start-topic', topicId })
    const note = page.getByLabel(/^Add a note to/)
    await note.fill('Half a li')

    await page.context().setOffline(true)
    await expect(page.locator('.connection.on')).toBeHidden()
    await note.pressSequentially('ne')
    await page.context().setOffline(false)
    await expect(page.locator('.connection.on')).toBeVisible({ timeout: 30_000 })
    await expect(note).toHaveValue('Half a line')

    await note.press('Enter')
    await expect(page.locator('.stage-notes').getByText('Half a line')).toBeVisible()
    await expect.poll(async () => JSON.stringify(await board.read())).toContain('Half a line')
  })
})

test('texts outlast their tab, are saved once by two tabs, and are deleted on signing out, after asking', async ({
  page,
  context,
}) => {
  await signInByMail(page.request, freshAddress('tia'), 'Tia')
  const { id, slug } = await aMeeting('Kept on the device')
  const saved = async () => (await (await context.request.get(`/api/boards/${id}`)).json()).topics

  await page.goto(`/events/${slug}/board`)
  await context.route('**/commands', (route) => route.abort())
  await topicField(page).fill('Sent from a tunnel')
  await topicField(page).press('Enter')
  await topicField(page).fill('Half a th')
  await page.close()

  const [first, second] = [await context.newPage(), await context.newPage()]
  for (const tab of [first, second]) {
    await tab.goto(`/events/${slug}/board`)
    await expect(topicField(tab)).toHaveValue('Half a th')
    await expect(tab.getByText('Offline: 1 change waiting').first()).toBeVisible()
  }
  await context.unroute('**/commands')
  for (const tab of [first, second]) await comeBackOnline(tab)
  for (const tab of [first, second]) await expect(tab.locator('.connection.on')).toBeVisible()
  expect(await saved()).toMatchObject([{ title: 'Sent from a tunnel' }])

  async function signOutAnd(answer: string): Promise<void> {
    await first.goto('/settings')
    await first.locator('.account summary').click()
    // A plain list stands in until the menu has loaded.
    await first.getByText('Sign out', { exact: true }).filter({ visible: true }).click()
    await first
      .getByRole('alertdialog', { name: 'Delete what isn’t saved?' })
      .getByRole('button', { name: answer })
      .click()
  }
  await signOutAnd('Cancel')
  await expect(topicField(second)).toHaveValue('Half a th')

  await signOutAnd('Delete and leave')
  await expect(first.getByRole('link', { name: 'Sign in' }).first()).toBeVisible()
  await expect(topicField(second)).toHaveValue('')
  expect(await first.evaluate(() => JSON.stringify(localStorage))).not.toContain('Half')
})

test("a member's first topic survives an outage, and they join before posting anonymously", async ({ page }) => {
  await signInAs(page, 'member')
  const { id, slug } = await aMeeting('Kept early')
  const now = async () => {
    const board = (await (await page.request.get(`/api/boards/${id}`)).json()) as Record<string, object[]>
    // The board doesn't list someone who has only begun to type.
    const joined = await rowsOf(await siteDatabase(), 'SELECT id FROM "Participant" WHERE "boardId" = $1', [id])
    return { people: joined.length, topics: board.topics?.length }
  }
  await page.goto(`/events/${slug}/board`)
  await expect(page.locator('.connection.on')).toBeVisible()
  const title = topicField(page)
  const propose = page.getByRole('button', { name: 'Propose', exact: true }).last()
  for (const route of ['commands', 'participants']) await page.route(`**/${route}`, (request) => request.abort())
  await title.fill('Sent before joining')
  await propose.click()
  await expect(page.getByText('Sent before joining')).toBeVisible()
  await page.reload()
  await expect(page.getByText('Sent before joining')).toBeVisible()
  expect(await now()).toEqual({ people: 0, topics: 0 })
  await page.unroute('**/participants')
  await title.pressSequentially('W')
  await expect.poll(now).toEqual({ people: 1, topics: 0 })
  await title.fill('Whose is it?')
  await page.getByLabel('Post anonymously').check()
  await propose.click()
  await page.unroute('**/commands')
  await expect.poll(now, { timeout: 30_000 }).toEqual({ people: 1, topics: 2 })
  await expect(page.getByText('Your topic, anonymous')).toBeVisible()
})
