import { expect, type Page } from '@playwright/test'
import { openWithoutScriptsYet, test } from '#tests/e2e/support/browser'
import { listenForComplaints } from '#tests/e2e/support/complaints'
import { axeFindings } from '#tests/support/browser/looks'
import { signInAs } from '#tests/support/sites/site'
import { aDraft, field, loaded, openDraft, picture, press, typed, unfolded, untilAutosaved } from './editor-page.ts'

// Writing in the Markdown editor.

/** Pastes or drops a picture on the editor, as a browser reports it. */
function hand(page: Page, how: 'paste' | 'drop'): Promise<void> {
  return page.locator('.cm-content').evaluate(
    (editor, [type, bytes]) => {
      const data = new DataTransfer()
      data.items.add(new File([Uint8Array.from(bytes)], 'table.png', { type: 'image/png' }))
      const { x: clientX, y: clientY } = editor.getBoundingClientRect()
      const init = { bubbles: true, cancelable: true, clientX, clientY, clipboardData: data, dataTransfer: data }
      editor.dispatchEvent(type === 'paste' ? new ClipboardEvent(type, init) : new DragEvent(type, init))
    },
    [how, [...picture.buffer]] as const,
  )
}

test('an organizer writes notes with a link, pictures and a photo', async ({ page, context }) => {
  const complaints = await listenForComplaints(context)
  const notes = await openDraft(page, '## Clocks\n\nTakeaway: Use two.\n\n- They drift')
  await expect(field(page)).toHaveCSS('font-size', '16px')

  await test.step('[[ offers the library’s titles', async () => {
    await field(page).press('ControlOrMeta+End')
    await page.keyboard.press('Enter')
    await page.keyboard.type('See [[study notes')
    // The list for a shorter text may still be open, and takes no clicks.
    const list = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
    await list.getByRole('option', { name: /^Study notes: distributed systems/ }).click()
    await expect(typed(page)).toHaveValue(/\n- They drift\n- See \[\[Study notes: distributed systems\]\]$/)
  })

  await test.step('a picture is pasted at the cursor or dropped at the pointer, and another file is refused', async () => {
    await hand(page, 'paste')
    await hand(page, 'drop')
    const shown = String.raw`!\[\]\(/pictures/[\w-]+\)`
    const text = `^## Clocks\n\n${shown}\n+Takeaway: Use two.\n\n- They drift\n.*\n\n${shown}\n$`
    await expect(typed(page)).toHaveValue(new RegExp(text))

    const chooser = page.waitForEvent('filechooser')
    await press(page, 'Add picture')
    await (await chooser).setFiles({ ...picture, buffer: Buffer.from('No picture') })
    await expect(page.getByText('table.png: We can’t read that file.')).toBeVisible()
  })

  await test.step('photos are described and removed', async () => {
    const description = page.getByLabel('What photo 2 shows')
    await page.getByLabel('Photos').setInputFiles([picture, picture])
    await description.fill('Our table. '.repeat(200))
    await expect(description).toHaveAccessibleDescription(/up to 300 characters/)
    await description.fill('Our table')
    await press(page, 'Remove photo 1')

    for (const label of ['Recording', 'People who came']) await unfolded(page, label)
    expect(await axeFindings(page)).toEqual([])
  })

  await test.step('Preview shows the notes as readers get them', async () => {
    await press(page, 'Preview')
    const preview = page.getByRole('region', { name: 'Preview (not saved)' })
    await expect(preview).toContainText(/Takeaways?\s*Use two\./)
    await expect(preview.getByRole('link', { name: /^Study notes/ })).toHaveAttribute('href', /^\/resources\//)
    await expect(preview.getByRole('img').first()).toHaveJSProperty('naturalWidth', 300)
  })

  await test.step('readers get the pictures, and the photo on their first screen', async () => {
    await press(page, 'Save draft')
    await expect(page.getByRole('article').getByRole('img', { name: 'Our table' })).toBeVisible()

    await notes.publish()
    await page.goto(notes.address)
    await expect(page.getByRole('article').getByRole('img')).toHaveCount(2)
    await expect(page.getByRole('img', { name: 'Our table' })).toBeInViewport()
  })
  expect(complaints).toEqual([])
})

test('formatted text is pasted as Markdown, or on request as plain text', async ({ page, context }) => {
  const complaints = await listenForComplaints(context)
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openDraft(page, 'Before')
  await page.evaluate(() => {
    const html = '<h2>Clocks</h2><ul><li>Read <a href="https://example.org/paper">the paper</a></li></ul>'
    return navigator.clipboard.write([new ClipboardItem({ 'text/html': html, 'text/plain': 'Clocks\nRead the paper' })])
  })

  await field(page).press('ControlOrMeta+End')
  await page.keyboard.press('ControlOrMeta+V')
  await expect(typed(page)).toHaveValue('Before\n\n## Clocks\n\n- Read [the paper](https://example.org/paper)')

  await page.keyboard.press('ControlOrMeta+z')
  await expect(typed(page)).toHaveValue('Before')

  await page.keyboard.press('ControlOrMeta+Shift+V')
  await page.keyboard.type('.')
  await expect(typed(page)).toHaveValue('BeforeClocks\nRead the paper.')
  expect(complaints).toEqual([])
})

test('a save waits for a picture that is still uploading, and typing goes on below the picture', async ({ page }) => {
  const { editor } = await openDraft(page, 'Photos:')
  const arrival = Promise.withResolvers<void>()
  await page.route(`**${editor}`, async (route) => {
    await arrival.promise
    await route.continue()
  })

  await field(page).press('ControlOrMeta+End')
  await hand(page, 'paste')
  await expect(page.getByText('Uploading a picture…')).toBeVisible()
  await press(page, 'Save draft')
  await expect(page.getByText('A picture is still uploading.')).toBeVisible()

  await field(page).focus()
  arrival.resolve()
  await untilAutosaved(page)
  await page.keyboard.type('Our table')
  await expect(typed(page)).toHaveValue(/^Photos:\n\n!\[\]\(\/pictures\/.+\)\nOur table$/)
})

test('what was typed before the scripts arrived stays, and typing goes on at the cursor', async ({ page }) => {
  const { editor } = await aDraft(page, 'Saved')
  const loadScripts = await openWithoutScriptsYet(page, editor)
  await field(page).press('ControlOrMeta+Home')
  await page.keyboard.type('Early ')

  await loadScripts()
  await loaded(page)
  await untilAutosaved(page)
  await page.keyboard.type('Late ')
  await expect(typed(page)).toHaveValue('Early Late Saved')
})

test('the summary of an event gets the editor with the first click', async ({ page }) => {
  const summary = page.getByRole('textbox', { name: /^Summary/ })
  await signInAs(page, 'organizer')
  await page.goto('/organize/events')
  await page.locator('main a[href="/organize/events/new"]').first().click()

  await summary.fill('Bring **questions**')
  await expect(page.locator('.cm-editor')).toHaveCount(0)
  await summary.click()
  await expect(page.locator('.cm-content')).toBeFocused()

  await test.step('it has its styles, although a link opened the page without loading it', () =>
    expect(page.locator('.cm-content')).toHaveCSS('white-space', 'break-spaces'))

  await test.step('its text outlasts a reload, and has a preview', async () => {
    await page.keyboard.type(', please')
    await page.reload()
    await expect(summary).toHaveValue('Bring **questions**, please')
    await press(page, 'Preview')
    await expect(page.getByRole('region', { name: 'Preview (not saved)' })).toHaveText('Bring questions, please')
  })
})

test('the editor’s keys', async ({ page }) => {
  await openDraft(page, `## Clocks\n\n${'- They drift\n'.repeat(300)}- Zelda had an outage`)

  await test.step('Ctrl+F finds and replaces a name that the editor hasn’t drawn', async () => {
    await expect(field(page)).not.toContainText('Zelda')
    await page.keyboard.press('ControlOrMeta+f')
    await page.keyboard.type('zelda')
    await page.keyboard.press('Enter')
    await expect(page.locator('.cm-searchMatch-selected')).toBeInViewport()
    expect(await axeFindings(page, undefined, '.cm-editor')).toEqual([])

    // If the text took the focus, the next key would overwrite the match.
    await page.getByLabel('Whole words').check()
    await expect(field(page)).not.toBeFocused()

    await page.getByLabel('Replace with').fill('Someone')
    await press(page, 'Replace all')
    await expect(typed(page)).toHaveValue(/- Someone had an outage$/)
    await page.keyboard.press('Escape')
    await expect(page.getByLabel('Replace with')).toHaveCount(0)
  })

  await test.step('Tab indents in a list, and Ctrl+I costs no text', async () => {
    for (const key of ['ControlOrMeta+End', 'Enter', 'Tab']) await field(page).press(key)
    await page.keyboard.type('a ')
    await page.keyboard.press('ControlOrMeta+i')
    await page.keyboard.type('lot')
    await expect(typed(page)).toHaveValue(/\n- Someone had an outage\n {2}- a lot$/)
  })

  await test.step('Escape and Tab leave, for no checkbox', async () => {
    for (const key of ['Shift+ArrowLeft', 'Escape', 'Tab']) await page.keyboard.press(key)
    await expect(field(page)).not.toBeFocused()
    await expect(page.locator('[type="checkbox"]:focus')).toHaveCount(0)
  })
})
