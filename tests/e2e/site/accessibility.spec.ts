import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { bottomBar, chooseInMenu, chooseInMore, openMenu, openMore } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { saveSeat } from '#tests/support/browser/guest'
import { axeFindings, contentFindings } from '#tests/support/browser/looks'
import { aMeeting, cancelMeeting, shortenTimeboxes } from '#tests/support/database/dump'
import { freshAddress, signInAs } from '#tests/support/sites/site'

// Accessibility of pages after interactions. every-page.spec.ts checks every page as it first opens, and
// keyboard.spec.ts the steps of an RSVP and of a new event.

test.describe.configure({ mode: 'parallel' })

async function look(page: Page, state: string): Promise<void> {
  expect.soft(await contentFindings(page), state).toEqual([])
}

/** Looks at an open dialog alone: the page behind it has been looked at, and is inert. */
async function lookAtDialog(page: Page, state: string): Promise<void> {
  await expect(page.getByRole('dialog')).toBeVisible()
  expect.soft(await axeFindings(page, undefined, 'dialog[open]'), state).toEqual([])
}

/** Submits a form without the browser's validation. */
async function sendAsIs(page: Page, button: string): Promise<void> {
  const form = page.locator('form', { has: page.getByRole('button', { name: button }) })
  await form.evaluate((element: HTMLFormElement) => element.setAttribute('novalidate', ''))
  await form.getByRole('button', { name: button }).click()
}

test('a refused sign-in, a refused change of an RSVP, broken links, and a filtered list', async ({ page, request }) => {
  await page.goto('/sign-in')
  await sendAsIs(page, 'Email me a link')
  await expect(page).toHaveURL(/draft=/)
  await look(page, 'sign-in refused')

  const { slug } = await aMeeting('Changed badly')
  await page.goto(await saveSeat(request, slug, freshAddress('axe')))
  await page.getByText('Change my RSVP').click()
  await page.getByRole('link', { name: 'Change name or add a topic' }).click()
  await page.getByLabel('Your name').fill(' ')
  await sendAsIs(page, 'Save')
  await expect(page).toHaveURL(/draft=/)
  await look(page, 'change refused')

  for (const address of ['/nowhere', '/rsvp/broken', '/sign-in/link/broken', '/sign-in/code', '/resources?kind=book']) {
    await page.goto(address)
    await look(page, address)
  }
})

test('an event without guests or topics, and its board once it is canceled', async ({ page }) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('Nobody yet')
  for (const address of [`/organize/events/${id}/notes`, `/events/${slug}`]) {
    await page.goto(address)
    await look(page, address)
  }

  await cancelMeeting(id)
  await page.goto(`/events/${slug}/board`)
  await expect(page.getByText('This event is canceled.').first()).toBeVisible()
  await look(page, 'the board of a canceled event')
})

test('a board from the first topic to the end, for a guest and a moderator', async ({ page, browser }) => {
  test.slow()
  await signInAs(page, 'organizer')
  const { id, slug } = await aMeeting('Axe')
  const guest = await (await browser.newContext()).newPage()
  const gus = newId()
  const joined = await guest.request.post(`/api/boards/${id}/participants`, { data: { id: gus, name: 'Gus' } })
  expect(joined.ok()).toBe(true)
  for (const one of [page, guest]) {
    await one.goto(`/events/${slug}/board`)
    await expect(one.locator('.connection.on')).toBeVisible()
  }
  const lookAtBoth = async (state: string) => {
    await look(page, `${state}, moderator`)
    await look(guest, `${state}, guest`)
  }
  const run = async (who: Page, command: object) =>
    expect((await who.request.post(`/api/boards/${id}/commands`, { data: { id: newId(), ...command } })).status()).toBe(
      200,
    )
  await lookAtBoth('an empty board')
  await guest.getByRole('button', { name: 'Propose', exact: true }).last().click()
  await look(guest, 'a topic refused')
  const topics = [newId(), newId()]
  const timeboxId = newId()
  for (const [at, topicId] of topics.entries())
    await run(guest, { id: topicId, type: 'propose', title: `Topic ${at}`, details: 'https://example.org '.repeat(9) })
  await guest.getByLabel('What should we talk about?').fill('Topic')
  await expect(guest.getByRole('button', { name: 'Vote for this instead: Topic 0' })).toBeVisible()
  await look(guest, 'similar topics')
  await guest.getByLabel('What should we talk about?').clear()
  await run(guest, { type: 'vote', topicId: topics[0] })
  await expect(page.getByRole('img', { name: '1 vote', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'Phase of the board' }).click()
  expect.soft(await axeFindings(page, undefined, '.dropdown-items'), 'the phases').toEqual([])
  await page.getByRole('button', { name: 'Voting', exact: true }).click()
  await expect(guest.getByText('Pick your favorites')).toBeVisible()
  await run(guest, { type: 'vote', topicId: topics[1] })
  await expect(bottomBar(guest).getByText('No votes left')).toBeVisible()
  await run(page, { type: 'start-clock', seconds: 600 })
  await expect(bottomBar(guest).locator('.time-left')).toBeVisible()
  await lookAtBoth('voting')
  await openMenu(page)
  await lookAtDialog(page, 'the menu')
  await page.keyboard.press('Escape')
  for (const name of ['Share', 'Change timer…', 'Settings…', 'Enter paper votes…', 'Reset votes…', 'Shortcuts']) {
    await chooseInMenu(page, name)
    await lookAtDialog(page, `the dialog ${name}`)
    await page.keyboard.press('Escape')
  }
  await openMore(page, 'Topic 0')
  await lookAtDialog(page, 'a topic')
  await page.getByRole('button', { name: 'Merge Topic 0' }).click()
  await lookAtDialog(page, 'merging')
  await page.keyboard.press('Escape')
  await chooseInMore(guest, 'Topic 0', /^Edit/)
  await lookAtDialog(guest, 'a dialog')
  await page.getByRole('button', { name: /People on this board/ }).click()
  await lookAtDialog(page, 'the people')
  for (const one of [page, guest]) await one.keyboard.press('Escape')
  await run(page, { type: 'set-phase', phase: 'discussing' })
  await run(page, { id: timeboxId, type: 'start-topic', topicId: topics[0] })
  for (const kind of ['note', 'decision', 'action'])
    await run(guest, { type: 'add-line', topicId: topics[0], kind, text: `A ${kind}` })
  await run(guest, { type: 'raise-hand', topicId: topics[0], participantId: gus })
  await run(page, { type: 'pause-timebox', timeboxId })
  await guest.getByLabel('Add a note to').fill('Ask')
  await guest.getByLabel('Kind of note').selectOption('action')
  await page.getByRole('button', { name: 'Raised hands' }).click()
  await page.getByText('Raise a hand for someone').click()
  await lookAtDialog(page, 'raised hands')
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Timer', exact: true }).click()
  await expect(guest.locator('.stage-notes').getByText('A decision')).toBeVisible()
  await lookAtBoth('discussing')
  for (const one of [page, guest]) await chooseInMenu(one, 'Moderator log')
  for (const one of [page, guest]) await expect(one.getByRole('dialog')).toContainText('started “')
  await lookAtDialog(page, 'what the moderator did, moderator')
  await lookAtDialog(guest, 'what the moderator did, guest')
  for (const one of [page, guest]) await one.keyboard.press('Escape')
  await run(page, { type: 'finish-topic', timeboxId })
  await shortenTimeboxes(id, 1)
  await run(page, { type: 'start-topic', topicId: topics[1] })
  for (const one of [page, guest]) await expect(one.getByText(/0 of \d voted/)).toBeVisible()
  await guest.getByRole('button', { name: 'Thumb up: more time' }).click()
  await expect(page.getByText(/1 of \d voted/)).toBeVisible()
  await lookAtBoth('time is up, a thumb is raised')
  await run(page, { type: 'set-phase', phase: 'closed' })
  const discard = guest.getByRole('button', { name: 'Discard' })
  await expect(discard).toBeVisible()
  await lookAtBoth('closed, with an unsent note')
  await discard.click()
  await expect(guest.getByRole('heading', { name: 'What’s your takeaway?' })).toBeVisible()
  await lookAtBoth('closed')
  await guest.context().close()
})
