import { expect, type Locator, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { openNotesEditor, openNotesMenu, publishFromReview } from '#tests/e2e/support/notes-draft'
import { button, phone } from '#tests/e2e/support/screen'
import { axeFindings } from '#tests/support/browser/looks'
import { query } from '#tests/support/database/dump'
import { aDraftToReview } from '#tests/support/sites/notes'
import { signInAs } from '#tests/support/sites/site'

// An event's Notes page in Organize: the review, and what it shows afterward.

const mainButton = (page: Page) => page.locator('main .button-primary:visible')
const withLink = (page: Page) => page.getByLabel('Only people with the link')
const shownText = (page: Page, words: string | RegExp) => page.getByText(words).filter({ visible: true })

const text = '## Clocks\n\n- They drift <b>& stall</b>\n\nTakeaway: Use two.'

async function openReview(page: Page, markdown = text) {
  await signInAs(page, 'organizer')
  const notes = await aDraftToReview(page.request, markdown)
  await page.goto(notes.review)
  return notes
}

/** Presses an item of the menu ⋯, and returns the button that confirms it. */
async function ask(page: Page, name: string) {
  await openNotesMenu(page)
  await button(page, name).click()
  return page.getByRole('alertdialog').getByRole('button', { name })
}

/** Presses a button whose request reaches the server, but whose answer is lost. */
async function pressAndLoseAnswer(page: Page, save: Locator): Promise<void> {
  const lost = Promise.withResolvers<void>()
  await page.route('**/organize/**', async (route) => {
    if (route.request().method() !== 'POST') return route.continue()

    await route.fetch()
    await route.abort()
    lost.resolve()
  })
  await save.click()
  await lost.promise
  await expect(page.locator('[data-action-pending]')).toHaveCount(0)
  await page.unrouteAll({ behavior: 'wait' })
}

/** The words in sight below the event's tabs, without those of the notes. */
function countOwnWords(page: Page): Promise<number> {
  return page
    .locator('.tabs ~ div')
    .last()
    .evaluate((part: HTMLElement) => {
      // biome-ignore lint/performance/useDomNodeTextContent: what is hidden is not read
      const count = (element: HTMLElement | null) => element?.innerText.match(/\S*[\p{L}\d]\S*/gu)?.length ?? 0
      return count(part) - count(part.querySelector('article'))
    })
}

test.describe('on a phone without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: phone })

  test('the review shows what fits the choice of readers, and asks in a popover', async ({ page }) => {
    const notes = await openReview(page, '')

    await test.step('empty notes open in the editor, with what stands in for its scripts', async () => {
      await expect(button(page, 'Save draft')).toBeInViewport()
      await expect(button(page, 'Preview')).toHaveAttribute('type', 'submit')
      await expect(page.getByLabel('Added so far')).toBeVisible()
    })

    await test.step('the notes come first, and the button asks for a choice', async () => {
      await notes.save(text, { recordingUrl: 'https://example.org/video' })
      await page.goto(notes.review)
      await expect(page.getByText('They drift')).toBeInViewport()
      await page.getByRole('link', { name: 'Choose readers' }).click()
      await expect(page.getByLabel(/^Also email the/)).toBeInViewport()
      await expect(shownText(page, 'we’ll email 1 guest.')).toHaveCount(1)
      await button(page, 'Publish or share').click()
      await expect(page.getByText('Choose who can read these notes.')).toBeInViewport()
    })

    await test.step('the button and the texts follow the choice', async () => {
      await page.getByLabel('Everyone on the web').check()
      await expect(mainButton(page)).toHaveAccessibleName('Publish the notes')
      await expect(page.getByText(/^Topics stay public, while/)).toBeHidden()
      await withLink(page).check()
      await expect(mainButton(page)).toHaveAccessibleName('Share the notes')
      await expect(page.getByText(/^Topics stay public, while Members only/)).toBeVisible()
      await page.getByLabel(/^Also email the/).check()
      await expect(shownText(page, /email 1 guest and \d+ subscribers?\./)).toHaveCount(1)
      await page.getByLabel(/^Also email the/).uncheck()
    })

    await test.step('shared notes are published from their menu', async () => {
      await mainButton(page).click()
      await (await ask(page, 'Publish')).click()
      await expect(page.getByText(/^Published\. /)).toBeVisible()
    })
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: phone })

  test('the review is short, and has its refusals in sight, from a draft to published notes and back', async ({
    page,
  }) => {
    const notes = await openReview(page)

    await test.step('the button asks for a choice', async () => {
      await button(page, 'Publish or share').click()
      await expect(page.getByText('Choose who can read these notes.')).toBeInViewport()
      expect(await axeFindings(page)).toEqual([])
    })

    await test.step('notes that changed meanwhile stay a draft, and the button is in sight below their warning', async () => {
      await withLink(page).check()
      await notes.save(`${text}\n\nAsk cleo@example.org`)
      await mainButton(page).click()
      await expect(page.getByText(/^Nothing was published or shared just now: the notes changed/)).toBeInViewport()

      await page.getByRole('link', { name: '1 privacy warning' }).click()
      await expect(page.getByText(/^Readers would see these email addresses/)).toBeInViewport()
      await withLink(page).check()
      await expect(mainButton(page)).toBeInViewport({ ratio: 1 })
    })

    await test.step('the page has few words, before and after sharing', async () => {
      await notes.save(text)
      await page.goto(notes.review)
      await withLink(page).check()
      await page.getByLabel(/^Also email the/).check()
      expect(await countOwnWords(page)).toBeLessThanOrEqual(70)

      await page.getByLabel(/^Also email the/).uncheck()
      await mainButton(page).click()
      await expect(page.getByRole('textbox', { name: 'Link to these notes' })).toHaveValue(/\?key=/)
      expect(await countOwnWords(page)).toBeLessThanOrEqual(70)
      expect(await axeFindings(page)).toEqual([])
    })

    await test.step('the menu publishes after a question', async () => {
      await (await ask(page, 'Publish')).click()
      await expect(page.getByText('Published for everyone')).toBeVisible()
    })

    await test.step('notes that are a draft again show so, and a double click presses nothing beneath', async () => {
      await notes.unpublish()
      const confirm = await ask(page, 'Unpublish')
      const clicks = await page.evaluateHandle(() => {
        const details: number[] = []
        document.body.addEventListener('click', ({ detail }) => details.push(detail))
        return details
      })
      await confirm.dblclick()

      await expect(page.getByText(/^Unpublished\. /)).toBeVisible()
      await expect(button(page, 'Publish or share')).toBeVisible()
      await expect(page.getByText('Published for everyone')).toBeHidden()
      expect(await clicks.jsonValue()).toEqual([1])
    })
  })

  test('a topic that someone else changed is merged in place, and keeps what was typed', async ({ page }) => {
    const notes = await openReview(page)
    const field = page.getByRole('textbox', { name: 'Edit: Clocks' })
    await page.getByRole('link', { name: /^Edit ?: Clocks/ }).click()
    await expect(field).toHaveValue(text)

    await field.fill(text.replace('two', 'three'))
    await notes.save(`## Water\n\n${text.replace('two', 'four')}`)
    await button(page, 'Save topic').click()
    await expect(page.getByText(/^Someone else just changed this topic/)).toBeVisible()
    await expect(field).toHaveValue(/Use four/)
    expect(await axeFindings(page, undefined, 'article')).toEqual([])

    await page.reload()
    await expect(field).toHaveValue(/Use three/)
    await button(page, 'Save topic').click()
    await button(page, 'Use my version').click()
    await expect(field).toHaveValue(/Use three/)
    await button(page, 'Save topic').click()
    await expect(field).toHaveCount(0)
    expect((await notes.read()).markdown).toBe(`## Water\n\n${text.replace('two', 'three')}`)
  })
})

test('typed text outlives other saves, and publishing leads back to it', async ({ page }) => {
  const notes = await openReview(page, '## Water\n\n## Tea\n\n## Cake\n\n## Jam')
  const field = page.getByRole('textbox', { name: 'Edit: Tea' })
  await page.getByRole('link', { name: /^Edit ?: Water/ }).click()
  await page.getByRole('link', { name: /^Edit ?: Tea/ }).click()
  await field.fill('## Green tea')
  await page.getByRole('textbox', { name: 'Add a takeaway: Jam' }).fill('Stir')
  await page.getByRole('textbox', { name: 'Add a takeaway: Cake' }).fill('Bake')
  await expect(page.getByRole('link', { name: '3 unsaved edits' })).toBeVisible()

  await notes.save('## Milk\n\n## Water\n\nBoil it\n\n## Tea\n\n## Cake')
  await button(page, /^Save ?: Cake/).dblclick()
  await expect(page.getByRole('link', { name: '2 unsaved edits' })).toBeVisible()
  await expect(page.getByRole('textbox', { name: 'Your unsaved text' })).toHaveValue('Stir')
  await button(page, 'Discard changes').click()
  // The untouched form of this topic gives way to its new text.
  await expect(page.getByText('Boil it')).toBeVisible()

  await publishFromReview(page)
  await expect(field).toBeFocused()
  await expect(page.getByRole('article').getByRole('alert')).toContainText('Nothing was published or sent.')
  await expect(field).toHaveValue('## Green tea')
  expect((await notes.read()).status).toBe('draft')

  await button(page, 'Save topic').click()
  await expect(page.getByRole('link', { name: /^Edit ?: Green tea/ })).toBeFocused()
  await button(page, 'Publish the notes').click()
  await expect(page.getByText('Published for everyone')).toBeVisible()
  expect((await notes.read()).markdown).toBe(
    '## Milk\n\n## Water\n\nBoil it\n\n## Green tea\n\n## Cake\n\n### Takeaways\n\n- Bake',
  )
})

test('typed text outlives a reload, and a retry after a lost answer brings nothing back', async ({ page }) => {
  const notes = await openReview(page, '## Deals\n\n- Slow\n\n## Jobs\n\n## Jam')
  const field = page.getByRole('textbox', { name: 'Edit: Deals' })
  const takeaway = (title: string) => page.getByRole('textbox', { name: `Add a takeaway: ${title}` })
  const typed = '## Deals\n\n- Slow\n- Acme is being sold'

  await test.step('each text is back, also one whose topic is gone', async () => {
    await page.getByRole('link', { name: /^Edit ?: Deals/ }).click()
    await field.fill(typed)
    await takeaway('Jobs').fill('Avoid Acme')
    await takeaway('Jam').fill('Stir')
    await notes.save('## Jobs\n\n## Deals\n\n- Quick\n- Slow')
    await page.reload()

    await expect(field).toHaveValue(typed)
    await expect(takeaway('Jobs')).toHaveValue('Avoid Acme')
    await expect(page.getByRole('textbox', { name: 'Your unsaved text' })).toHaveValue('Stir')
    await button(page, 'Discard changes').click()
  })

  await test.step('a line that was cut after it had arrived stays cut', async () => {
    await pressAndLoseAnswer(page, button(page, 'Save topic'))
    expect((await notes.read()).markdown).toBe('## Jobs\n\n## Deals\n\n- Quick\n- Slow\n- Acme is being sold')
    await notes.save('## Jobs\n\n## Deals\n\n- Quick\n- Slow')
    await field.fill(typed.replace('Slow', 'Slower'))
    await button(page, 'Save topic').click()

    await expect(field).toHaveCount(0)
    expect((await notes.read()).markdown).toBe('## Jobs\n\n## Deals\n\n- Quick\n- Slower')
  })

  await test.step('a takeaway that has arrived is no unsaved edit', async () => {
    await pressAndLoseAnswer(page, button(page, /^Save ?: Jobs/))
    await page.reload()

    await expect(page.getByRole('listitem').getByText('Avoid Acme')).toBeVisible()
    await expect.poll(() => page.evaluate(() => JSON.stringify(localStorage))).not.toContain('quorum text')
    await expect(page.getByRole('link', { name: /unsaved edit/ })).toHaveCount(0)
  })
})

test('an open page drops the series’ last choice of readers once the Chatham House Rule applies', async ({ page }) => {
  await signInAs(page, 'organizer')
  const first = await aDraftToReview(page.request, text)
  await first.publish()
  const { id, review } = await aDraftToReview(page.request, '## Layoffs', first.seriesId)
  await page.goto(review)
  await expect(page.getByLabel('Everyone on the web')).toBeChecked()

  await query('UPDATE "Event" SET "chathamHouse" = true WHERE "id" = $1', id)
  await page.getByRole('textbox', { name: 'Add a takeaway: Layoffs' }).fill('Listen')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('listitem').getByText('Listen')).toBeVisible()
  await expect(page.getByLabel('Everyone on the web')).not.toBeChecked()
})

test('Back from the editor keeps a correction, however fresh, and publishes nothing without it', async ({ page }) => {
  const notes = await openReview(page)
  await openNotesEditor(page)
  await expect(page.locator('.cm-editor')).toBeVisible()
  await page.clock.install()
  // Stops the autosave's timer.
  await page.clock.pauseAt(Date.now() + 60_000)
  await page.getByRole('textbox', { name: 'Notes', exact: true }).fill('Without the name')

  const autosaved = page.waitForResponse((response) => response.request().method() === 'POST')
  await page.goBack()
  await expect(button(page, 'Publish or share')).toBeVisible()
  await page.clock.resume()
  await autosaved
  await publishFromReview(page)

  await expect(page.getByText('Save or discard your changes first.')).toBeVisible()
  await expect(page.locator('[name="markdown"]')).toHaveValue('Without the name')
  expect((await notes.read()).status).toBe('draft')
})
