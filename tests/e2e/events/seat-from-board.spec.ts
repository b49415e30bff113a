import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { bottomBar } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { findings, phone } from '#tests/e2e/support/screen'
import {
  addNameAs,
  awaitConfirmCode,
  awaitConfirmLink,
  expectSeatSaved,
  saveSeatButton,
} from '#tests/support/browser/guest'
import { inMinutes } from '#tests/support/community/meeting'
import { aMeeting, query } from '#tests/support/database/dump'
import { changeMeeting, proposeAsGuest } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { freshAddress, signInAs } from '#tests/support/sites/site'

// Someone uses an event's board on a phone, before they have a seat.

test.use({ viewport: phone })

const joinUrl = 'https://example.org/room'

/** Types a topic and sends it, without waiting for it to appear. */
async function typeTopic(page: Page, title: string): Promise<void> {
  await page.getByLabel('What should we talk about?').fill(title)
  await page.getByRole('button', { name: 'Propose', exact: true }).click()
}

test('a stranger who proposes and votes is told that they have no seat, and keeps both with one', async ({ page }) => {
  const event = await aMeeting('A topic, then a seat', { joinUrl })
  const [name, email] = ['Zoë <O’Neill>', freshAddress('zoe')]
  const bar = bottomBar(page)
  await page.goto(`/events/${event.slug}/board`)
  await expect(bar.getByRole('button', { name: 'I have a seat' })).toBeInViewport()
  await expect(page.getByRole('button', { name: /^Join/ })).toHaveCount(0)

  await typeTopic(page, 'Clock skew')
  await expect(page.getByRole('dialog')).toContainText('This doesn’t save you a seat.')
  await addNameAs(page, name, 'Propose')
  await page.getByRole('button', { name: 'Vote for Clock skew' }).click()
  await expect
    .poll(async () => (await (await page.request.get(`/api/boards/${event.id}`)).json()).me.votes)
    .toHaveLength(1)
  await expect(bar.getByText('You don’t have a seat yet')).toBeInViewport()
  expect(await findings(page)).toEqual([])

  await page.getByRole('button', { name: /^People on this board/ }).click()
  await expect(page.getByText(`You’re here as ${name}.`)).toBeVisible()
  await page.keyboard.press('Escape')

  await bar.getByRole('link', { name: 'Save a seat' }).click()
  await expect(page).toHaveURL(`/events/${event.slug}#rsvp`)
  await expect(page.getByLabel('Your name')).toHaveValue(name)
  await expect(page.getByLabel('What should we talk about?')).toHaveCount(0)
  await page.getByLabel('Email', { exact: true }).fill(email)
  await saveSeatButton(page).click()

  const earlierTab = await page.context().newPage()
  await earlierTab.goto(`/events/${event.slug}/board`)
  await expect(bottomBar(earlierTab)).toContainText('You don’t have a seat yet')

  const code = page.getByLabel('Code', { exact: true })
  await expect(code).toBeInViewport({ ratio: 1 })
  expect(await findings(page)).toEqual([])
  await code.pressSequentially(await awaitConfirmCode(page.request, email))
  await expectSeatSaved(page)

  await page.getByRole('link', { name: 'Vote on topics' }).click()
  await expect(page.getByRole('button', { name: 'Take back your vote for Clock skew' })).toBeVisible()
  await expect(page.locator('.topic')).toContainText('Your topic')
  await expect(bar).not.toContainText('seat')
  await expect(bottomBar(earlierTab)).not.toContainText('seat')
  const onBoard = 'SELECT email FROM "Participant" LEFT JOIN "Person" p ON p.id = "personId" WHERE "boardId" = $1'
  expect(await query(onBoard, event.id)).toEqual([{ email }])
})

test('a voter who confirmed in another browser is told so, enters the code, and votes again', async ({
  page,
  request,
}) => {
  const [event, email] = [await aMeeting('A vote, then a seat', { joinUrl }), freshAddress('vera')]
  const vote = page.getByRole('button', { name: 'Vote for Clock skew' })
  const topicId = await proposeAsGuest(page.request, event, 'Vera', 'Clock skew')
  await post(page.request, `/api/boards/${event.id}/commands`, { id: newId(), type: 'vote', topicId })
  await page.request.post(`/api/events/${event.slug}/rsvps`, { form: { name: 'Vera', email } })
  const token = (await awaitConfirmLink(request, email)).split('/').at(-1)
  await post(request, `/api/rsvps/${token}`, { action: 'confirm', moveVotes: true })

  await test.step('the board says where the votes went', async () => {
    await page.goto(`/events/${event.slug}/board`)
    await expect(page.getByText('Your votes moved to your RSVP.', { exact: true })).toBeInViewport()
    await expect(page.getByRole('button', { name: 'I have a seat' })).toBeInViewport()
    await expect(vote).toBeDisabled()
    await expect(page.locator('.topic')).toContainText('Your topic')

    await bottomBar(page).getByRole('button', { name: 'Sign in to vote' }).click()
    await page.getByRole('dialog', { name: 'Sign in to vote' }).getByRole('button', { name: 'Back' }).click()
    await expect(page.getByRole('dialog')).toBeHidden()
  })

  await test.step('the code and one press bring them back', async () => {
    await page.goto(`/events/${event.slug}`)
    await page.getByLabel('Code', { exact: true }).fill(await awaitConfirmCode(request, email))
    await page.getByRole('link', { name: 'Vote on topics' }).click()
    await expect(vote).toHaveAccessibleDescription('Your votes moved to your RSVP.')

    await bottomBar(page).getByRole('button', { name: 'That’s me' }).click()
    await expect(page.getByRole('button', { name: 'Take back your vote for Clock skew' })).toBeEnabled()
  })
})

test('days after an evening on paper, the open board can only be read, and a topic withdrawn', async ({ page }) => {
  const event = await aMeeting('An evening on paper', { joinUrl })
  await proposeAsGuest(page.request, event, 'Vera', 'Clock skew')
  await changeMeeting(event.id, inMinutes(-3 * 24 * 60))

  await page.goto(`/events/${event.slug}/board`)

  await expect(page.getByText('This event is over. You can still read the board.')).toBeInViewport()
  await expect(bottomBar(page).getByRole('link', { name: 'Next event' })).toBeInViewport()
  await expect(page.getByRole('button', { name: /^(Propose|Vote for)/ })).toHaveCount(0)
  expect(await findings(page)).toEqual([])
  await page.getByRole('button', { name: 'More for Clock skew' }).click()
  await expect(page.getByRole('button', { name: 'Withdraw Clock skew' })).toBeVisible()
})

test('a member who lacks the board’s code is asked for it, and isn’t told that they are signed out', async ({
  page,
}) => {
  const event = await aMeeting('A board with a code', { joinUrl })
  await signInAs(page, 'member')
  // The first look creates the board.
  await expect(await page.request.get(`/api/boards/${event.id}`)).toBeOK()
  await query(`UPDATE "Board" SET admission = 'code', version = version + 1 WHERE id = $1`, event.id)
  await page.goto(`/events/${event.slug}/board`)

  await typeTopic(page, 'Clock skew')

  await expect(page.getByRole('dialog', { name: 'Enter the board code' }).getByLabel('Board code')).toBeFocused()
  await expect(page.getByText('You’re signed out')).toHaveCount(0)
})
