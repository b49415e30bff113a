import { type Browser, expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { chooseInMore, chooseInTimer, choosePhase, openMore } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { expectDraft, publishFromReview } from '#tests/e2e/support/notes-draft'
import { awaitConfirmLink, confirmSeat, expectSeatSaved, openBoardAsGuest } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { freshAddress, publishEvent, signInByHand } from '#tests/support/sites/site'

const timebox = 8

/** A separate browser context, like another person's browser. */
async function newPerson(browser: Browser): Promise<Page> {
  return (await browser.newContext()).newPage()
}

/** Shortens the timeboxes of new boards, so that a whole event fits into a test. */
async function shortenTimeboxes(organizer: Page): Promise<void> {
  await organizer.goto('/organize/settings')
  await organizer.getByText('New boards').click()
  await organizer.locator('[name=ladder]').fill(`0:${String(timebox).padStart(2, '0')}`)
  await organizer.locator('[name=extensions]').fill('0:05')
  await organizer.getByText('More options').click()
  await organizer.getByLabel('No time limit on thumb votes').check()
  await organizer.getByRole('button', { name: 'Save' }).first().click()
  await expect(organizer.getByText('Saved').first()).toBeVisible()
}

async function saveSeat(visitor: Page, slug: string, topic: string): Promise<void> {
  const email = freshAddress('vera')
  await visitor.request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Vera', email, topic } })
  await visitor.goto(await awaitConfirmLink(visitor.request, email))
  await confirmSeat(visitor)
  await expectSeatSaved(visitor)
}

test('an event with timeboxes of seconds, from its creation to a topic on the next board', async ({ browser }) => {
  test.setTimeout(900_000)
  const [organizer, visitor, watcher] = await Promise.all([newPerson(browser), newPerson(browser), newPerson(browser)])
  await signInByHand(organizer, 'organizer')
  await shortenTimeboxes(organizer)
  const { id, slug } = await publishEvent(organizer, 'Node.js vs. Deno 2.0…')
  await expect(organizer.locator('head > meta[name=darkreader-lock]')).toBeAttached()

  await saveSeat(visitor, slug, 'Who owns the clock?')
  await visitor.getByRole('link', { name: 'Vote on topics' }).click()
  await expect(visitor.getByRole('heading', { name: 'Who owns the clock?' })).toBeVisible()
  await visitor.getByLabel('What should we talk about?').fill('Queues between friends')
  await visitor.getByRole('button', { name: 'Propose', exact: true }).last().click()
  await expect(visitor.getByRole('heading', { name: 'Queues between friends' })).toBeVisible()

  await openBoardAsGuest(watcher, { id, slug }, 'Gus')
  await expect(watcher.getByText('3 votes left')).toBeVisible()

  await organizer.goto(`/events/${slug}/board`)
  await expect(organizer.locator('.connection.on')).toBeVisible()
  await organizer.getByRole('button', { name: 'Start voting' }).click()
  await expect(visitor.getByRole('heading', { name: 'Pick your favorites' })).toBeVisible()
  await visitor.getByRole('button', { name: 'Vote for Queues between friends' }).click()
  await expect(visitor.getByText('1 vote left', { exact: true })).toBeVisible()
  await watcher.getByRole('button', { name: 'Vote for Queues between friends' }).click()
  await watcher.getByRole('button', { name: 'Vote for Who owns the clock?' }).click()
  await expect(organizer.getByText('1 of 3 done')).toBeVisible()

  // A new topic gives Gus a use for his third vote.
  const extra = { id: newId(), type: 'propose', title: 'One topic too many' }
  await expect(await organizer.request.post(`/api/boards/${id}/commands`, { data: extra })).toBeOK()
  await expect(organizer.getByText('0 of 3 done')).toBeVisible()
  await chooseInMore(organizer, extra.title, /^Park/)
  await expect(organizer.getByText('1 of 3 done')).toBeVisible()

  await watcher.getByRole('button', { name: 'Take back your vote for Who owns the clock?' }).click()
  await expect(watcher.getByText('1 vote left', { exact: true })).toBeVisible()
  await expect(organizer.getByText('0 of 3 done')).toBeVisible()

  await organizer.getByRole('button', { name: 'Start the discussion' }).click()
  const stage = watcher.locator('section.stage')
  await expect(stage.getByRole('heading', { name: 'Queues between friends' })).toBeVisible()
  await visitor.getByLabel('Add a note to Queues between friends').fill('Bound every queue.')
  await visitor.reload()
  await expect(visitor.getByLabel('Add a note to Queues between friends')).toHaveValue('Bound every queue.')
  await visitor.getByLabel('Kind of note').selectOption('decision')
  await visitor.getByRole('button', { name: 'Add', exact: true }).click()
  await expect(watcher.locator('.stage-notes').getByText('Bound every queue.')).toBeVisible()

  await expect(watcher.getByRole('heading', { name: 'Another 0:05?' })).toBeVisible({ timeout: 20_000 })
  await watcher.getByRole('button', { name: 'Thumb up: more time' }).click()
  await visitor.getByRole('button', { name: 'Thumb down: move on' }).click()
  await expect(organizer.getByText(/2 of \d+ voted/)).toBeVisible()
  await expect(organizer.getByRole('button', { name: 'Thumb up: more time: 1' })).toBeVisible()
  await organizer.getByRole('button', { name: /^Add \d/ }).click()
  await expect(await openMore(watcher, 'Queues between friends')).toContainText('0:05 extension')
  await watcher.keyboard.press('Escape')

  await organizer.getByRole('button', { name: 'Next topic' }).click()
  await expect(stage.getByRole('heading', { name: 'Who owns the clock?' })).toBeVisible()
  await organizer.getByRole('button', { name: 'add one minute' }).click()
  await organizer.getByRole('button', { name: 'Pause' }).click()
  await expect(stage.getByText('paused').first()).toBeVisible()
  await chooseInTimer(organizer, 'Skip topic')
  await expect(watcher.getByText('No topics are left.')).toBeVisible()

  await visitor.getByRole('button', { name: 'Propose', exact: true }).first().click()
  await visitor.getByRole('dialog').getByLabel('What should we talk about?').fill('For another hour')
  await visitor.getByRole('dialog').getByRole('button', { name: 'Propose', exact: true }).click()
  await expect(organizer.getByRole('heading', { name: 'For another hour', level: 3 })).toBeVisible()

  await choosePhase(organizer, 'Closing round…')
  await organizer.getByRole('button', { name: 'Start closing round' }).click()
  await expect(watcher.getByRole('heading', { name: 'What’s your takeaway?' })).toBeVisible()
  await watcher.getByRole('radio', { name: '4 of 5' }).check()
  await expect(organizer.getByText('1 rating so far')).toBeVisible()
  await watcher.getByText('All topics and notes').click()
  await expectDraft(organizer, id).toContain('For another hour')
  await organizer.getByRole('button', { name: 'Change', exact: true }).click()
  await organizer.getByRole('button', { name: 'Drop For another hour' }).click()
  await expect(watcher.getByText('dropped')).toBeVisible()
  await expectDraft(organizer, id).not.toContain('For another hour')
  await organizer.getByRole('button', { name: 'Carry over For another hour' }).click()
  await expect(watcher.getByText('dropped')).toBeHidden()
  await expectDraft(organizer, id).toContain('For another hour')

  await organizer.goto(`/organize/events/${id}/notes?edit=1`)
  await expect(organizer.locator('[name="markdown"]')).toHaveValue(/Bound every queue\\?\./)
  await expect(organizer.locator('.cm-editor')).toBeVisible()
  const draft = await organizer.locator('[name="markdown"]').inputValue()
  expect(draft.indexOf('Queues between friends')).toBeLessThan(draft.indexOf('Who owns the clock'))
  await organizer.getByLabel('Notes', { exact: true }).fill(`${draft}\n\nWritten down by **the organizer**.\n`)
  expect((await visitor.goto(`/notes/${slug}`))?.status()).toBe(404)
  await organizer.getByRole('button', { name: 'Save draft' }).click()
  await publishFromReview(organizer)
  await expect(organizer.getByText('Published. Everyone can read them now.')).toBeVisible()

  expect((await visitor.goto(`/notes/${slug}`))?.status()).toBe(200)
  await expect(visitor.getByText('Bound every queue.')).toBeVisible()
  await expect(visitor.getByText('the organizer', { exact: true })).toBeVisible()

  const startsAt = new Date(Date.now() + 50 * 86_400_000)
  const next = await aMeeting('The hour after that', { startsAt, endsAt: new Date(startsAt.getTime() + 3_600_000) })
  await visitor.goto(`/events/${next.slug}/board`)
  await expect(visitor.locator('.connection.on')).toBeVisible()
  await visitor.getByRole('button', { name: 'Bring back For another hour' }).click()
  await expect(visitor.getByRole('heading', { name: 'For another hour' })).toBeVisible()
  const sheet = await openMore(visitor, 'For another hour')
  await expect(sheet.getByRole('link', { name: /notes of Node\.js vs\. Deno 2\.0…/ })).toBeVisible()
  for (const person of [organizer, visitor, watcher]) await person.context().close()
})
