import { expect } from '@playwright/test'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { publishFromReview } from '#tests/e2e/support/notes-draft'
import { inMinutes } from '#tests/support/community/meeting'
import { aMeeting } from '#tests/support/database/dump'
import { aGuest } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { signInAs } from '#tests/support/sites/site'

test('the notes say who gets them by email, and “Send now” waits for autosaved changes', async ({ page }) => {
  const event = await aMeeting('An hour ago', inMinutes(-120))
  const notesApi = `/api/organize/events/${event.id}/notes`
  await aGuest(event, 'Ana')
  await signInAs(page, 'organizer')
  await post(page.request, notesApi, { action: 'begin' })
  const { revision } = (await (await page.request.get(notesApi)).json()).notes
  await post(page.request, notesApi, { action: 'save', revision, markdown: '## Clocks\n\n- They drift.' })

  await page.goto(paths.organizeNotes(event.id))
  await expect(page.getByText('we’ll email 1 guest.').filter({ visible: true })).toBeVisible()
  await publishFromReview(page)
  await expect(page.getByText(/^We’ll email the notes to 1 person at/)).toBeVisible()

  const editor = await page.context().newPage()
  await editor.goto(paths.organizeNotesEditor(event.id))
  await expect(editor.getByText(/can read what you save\. We’ll email the notes to 1 person at/)).toBeVisible()
  await editor.getByRole('textbox', { name: 'Notes', exact: true }).fill('## Clocks\n\n- They drift a lot.')
  await expect(editor.getByText('Autosaved.')).toBeVisible()
  await editor.close()

  await page.getByRole('button', { name: 'Send now' }).click()
  await expect(page.getByText('Nothing was published or sent. Save or discard your changes first.')).toBeVisible()
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('Saved.', { exact: true })).toBeVisible()
  await expect(page.getByText('your changes first')).toBeHidden()

  await page.getByRole('button', { name: 'Send now' }).click()
  await expect(page.getByText('The emails are on their way.').first()).toBeVisible()
  await expect(page.getByRole('button', { name: 'Send now' })).toBeHidden()
})
