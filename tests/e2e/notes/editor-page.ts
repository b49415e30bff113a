import { expect, type Locator, type Page } from '@playwright/test'
import sharp from 'sharp'
import { aDraftToEdit, type SiteNotes } from '#tests/support/sites/notes'
import { signInAs } from '#tests/support/sites/site'

// Parts of the notes' editor, and steps in it.

const buffer = await sharp({ create: { width: 300, height: 200, channels: 3, background: 'teal' } })
  .png()
  .toBuffer()
export const picture = { name: 'table.png', mimeType: 'image/png', buffer }

export const field = (page: Page): Locator => page.getByRole('textbox', { name: 'Notes', exact: true })
/** The text that the form sends. */
export const typed = (page: Page): Locator => page.locator('[name="markdown"]')

export const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()

export const loaded = (page: Page): Promise<void> => expect(page.locator('.cm-editor')).toBeVisible()

/** Signs in as an organizer, and adds an event with this draft. */
export async function aDraft(page: Page, markdown: string): Promise<SiteNotes> {
  await signInAs(page, 'organizer')
  return aDraftToEdit(page.request, markdown)
}

export async function openEditor(page: Page, { editor }: SiteNotes): Promise<void> {
  await page.goto(editor)
  await loaded(page)
}

export async function openDraft(page: Page, markdown: string): Promise<SiteNotes> {
  const notes = await aDraft(page, markdown)
  await openEditor(page, notes)
  return notes
}

/** A field, with its fold open. */
export async function unfolded(page: Page, label: string): Promise<Locator> {
  const input = page.getByLabel(label, { exact: true })
  if (!(await input.isVisible())) await page.locator('details', { has: input }).locator('summary').click()
  return input
}

/** Waits for the autosave of the last change. It comes up to five seconds later, but at once if the tab is left. */
export function untilAutosaved(page: Page): Promise<void> {
  const leaveTab = () => {
    document.dispatchEvent(new Event('visibilitychange'))
    return document.querySelector('main')?.textContent
  }
  return expect.poll(() => page.evaluate(leaveTab), { intervals: [100] }).toContain('Autosaved.')
}
