import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { hydrated, test } from '#tests/e2e/support/browser'
import { openNotesEditor, openNotesMenu, publishFromReview } from '#tests/e2e/support/notes-draft'
import { axeFindings } from '#tests/support/browser/looks'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { pastSeriesRow } from '#tests/support/database/series-row'
import { freshAddress, signInAs } from '#tests/support/sites/site'

// An event's Notes page in Organize: the review, and what it shows afterward.

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const text = '## Clocks\n\n- They drift <b>& stall</b>\n\nTakeaway: Use two.'

/** A series of its own keeps other tests' choices of readers away. */
async function aSeries(): Promise<string> {
  const row = pastSeriesRow()
  await rowsOf(await siteDatabase(), ...insertion('Series', row))
  return row.id
}

/** An event of yesterday with a guest, and a subscriber who never heard of it. `save` changes its draft by the API. */
async function aDraft(page: Page, inSeries?: string) {
  const seriesId = inSeries ?? (await aSeries())
  const startsAt = new Date(Date.now() - 86_400_000)
  const { id, slug } = await aMeeting('To review', { seriesId, startsAt, endsAt: new Date(+startsAt + 3_600_000) })
  const [database, personId, now] = [await siteDatabase(), newId(), new Date()]
  const rows = {
    Person: { id: personId, email: freshAddress('cleo'), name: 'Cleo Fern' },
    Rsvp: { id: newId(), eventId: id, personId, status: 'going', queuedAt: now },
    Subscription: { id: newId(), email: freshAddress('una'), source: 'import', askedAt: now, confirmedAt: now },
  }
  for (const [table, row] of Object.entries(rows)) await rowsOf(database, ...insertion(table, row))

  await signInAs(page, 'organizer')
  const api = `/api/organize/events/${id}/notes`
  const notes = async () => (await (await page.request.get(api)).json()).notes
  const save = async (change: object) => {
    const data = { action: 'save', markdown: text, revision: (await notes()).revision, ...change }
    await expect(await page.request.post(api, { data })).toBeOK()
  }
  await page.request.post(api, { data: { action: 'begin' } })

  return { id, slug, seriesId, notes, save, open: () => page.goto(paths.organizeNotes(id)) }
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

for (const javaScriptEnabled of [true, false])
  test.describe(javaScriptEnabled ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled, viewport: { width: 390, height: 664 } })

    test('an organizer reads the notes, chooses who can read them, and gets their link', async ({ page, request }) => {
      const { slug, notes, save, open } = await aDraft(page)
      const decide = page.locator('main .button-primary:visible')
      const [everyone, withLink] = [
        page.getByLabel('Everyone on the web'),
        page.getByLabel('Only people with the link'),
      ]

      await test.step('empty notes open in the editor, and saving leads to their page', async () => {
        await open()
        await page.getByRole('textbox', { name: 'Notes', exact: true }).fill(text)
        await expect(button(page, 'Save draft')).toBeInViewport()
        await button(page, 'Save draft').click()
        await expect(page.getByRole('article')).toContainText('They drift')
        await expect(page.locator('[name="markdown"], .cm-editor')).toHaveCount(0)
      })

      await test.step('the notes come first, nothing is chosen, and the button asks for a choice', async () => {
        await save({ recordingUrl: 'https://example.org/video' })
        await open()
        await expect(page.getByRole('link', { name: 'Watch the recording' })).toBeVisible()
        await expect(page.locator('main input:checked:visible')).toHaveCount(0)
        await expect(page.getByText('They drift')).toBeInViewport()
        await page.getByRole('link', { name: 'Choose readers' }).click()
        await expect(page.getByLabel(/^Also email the/)).toBeInViewport()
        await expect(page.getByText('we’ll email 1 guest.').filter({ visible: true })).toHaveCount(1)
        await button(page, 'Publish or share').click()
        await expect(page.getByText('Choose who can read these notes.')).toBeInViewport()
        expect((await notes()).status).toBe('draft')
        if (javaScriptEnabled) expect(await axeFindings(page)).toEqual([])
      })

      await test.step('the button names the choice, and the page stays short', async () => {
        await open()
        await everyone.check()
        await expect(decide).toHaveAccessibleName('Publish the notes')
        await expect(page.getByText(/^Topics stay public, while/)).toBeHidden()
        await withLink.check()
        await expect(decide).toHaveAccessibleName('Share the notes')
        await expect(page.getByText(/^Topics stay public, while Members only/)).toBeVisible()
        await page.getByLabel(/^Also email the/).check()
        await expect(page.getByText(/email 1 guest and \d+ subscribers?\./).filter({ visible: true })).toHaveCount(1)
        if (javaScriptEnabled) expect(await countOwnWords(page)).toBeLessThanOrEqual(70)
      })

      await test.step('notes that changed meanwhile stay a draft, and the button is in sight below their warning', async () => {
        await save({ markdown: `${text}\n\nAsk cleo@example.org` })
        await decide.click()
        await expect(page.getByText(/^Nothing was published or shared just now: the notes changed/)).toBeInViewport()
        await expect(page.getByRole('article')).toContainText('Ask cleo@example.org')
        await expect(page.getByRole('textbox', { name: 'Link to these notes' })).toHaveCount(0)

        await open()
        await page.getByRole('link', { name: '1 privacy warning' }).click()
        await expect(page.getByText(/^Readers would see these email addresses/)).toBeInViewport()
        await withLink.check()
        await expect(decide).toBeInViewport({ ratio: 1 })
      })

      await test.step('shared notes show their link and emails, and can be published and unpublished', async () => {
        await save({})
        await open()
        await withLink.check()
        await decide.click()
        await expect(page.getByRole('textbox', { name: 'Link to these notes' })).toHaveValue(/\?key=/)
        for (const words of [/We’ll email the notes to 1 person at/, /correct the page at any time/, /^Next up/])
          await expect(page.getByText(words)).toBeVisible()
        await expect(button(page, /^Email \d+ more subscribers? in 10 minutes$/)).toBeVisible()
        if (javaScriptEnabled) expect(await countOwnWords(page)).toBeLessThanOrEqual(70)
        if (javaScriptEnabled) expect(await axeFindings(page)).toEqual([])

        for (const [act, status] of [
          ['Publish', 200],
          ['Unpublish', 404],
        ] as const) {
          await openNotesMenu(page)
          await button(page, act).click()
          await page.getByRole('alertdialog').getByRole('button', { name: act }).click()
          await expect(page.getByText(new RegExp(`^${act}ed\\. `))).toBeVisible()
          expect((await request.get(paths.notes(slug))).status()).toBe(status)
        }
        await expect(button(page, 'Publish or share')).toBeVisible()
      })
    })

    test('an organizer mends topics in place, publishes, and adds a link to the library', async ({ page }) => {
      const { notes, save, open } = await aDraft(page)
      const queues = `## Queues\n\n- See [Backpressure ${newId()}](https://example.org/${newId()})`
      await save({ markdown: `${text}\n\n${queues}` })
      await open()
      const field = page.getByRole('textbox', { name: 'Edit: Clocks' })

      await test.step('a takeaway is saved as text', async () => {
        await page.getByRole('link', { name: '1 takeaway missing' }).click()
        await page.getByRole('textbox', { name: 'Add a takeaway: Queues' }).fill('  ')
        await page.keyboard.press('Enter')
        await expect(page.getByText('Write the takeaway first.')).toBeVisible()
        await page.getByRole('textbox', { name: 'Add a takeaway: Queues' }).fill('# Bound *them*')
        await page.keyboard.press('Enter')
        await expect(page.getByRole('listitem').getByText('# Bound *them*')).toBeVisible()
      })

      await test.step('a topic that someone else changed is merged, and keeps what was typed', async () => {
        await page.getByRole('link', { name: /^Edit ?: Clocks/ }).click()
        await expect(field).toHaveValue(text)
        await field.fill(text.replace('two', 'three'))
        await save({ markdown: (await notes()).markdown.replace('two', 'four') })
        await button(page, 'Save topic').click()
        await expect(page.getByText(/^Someone else just changed this topic/)).toBeVisible()
        await expect(field).toHaveValue(/Use four/)
        if (javaScriptEnabled) expect(await axeFindings(page)).toEqual([])
        await button(page, 'Use my version').click()
        await expect(field).toHaveValue(/Use three/)
        await button(page, 'Save topic').click()
        await expect(field).toHaveCount(0)
        expect((await notes()).markdown).toContain(`${text.replace('two', 'three')}\n\n${queues}\n\n### Takeaways`)
      })

      await publishFromReview(page)
      await page.getByRole('link', { name: '1 new link' }).click()
      await button(page, /^Add to library ?: Backpressure/).click()
      await expect(page.getByText('Added. It’s in the library now.')).toBeVisible()
      await expect(page.getByRole('region', { name: 'New links' })).toHaveCount(0)
    })
  })

test('typed text outlives other saves, and publishing leads back to it', async ({ page }) => {
  const { notes, save, open } = await aDraft(page)
  await save({ markdown: '## Water\n\n## Tea\n\n## Cake\n\n## Jam' })
  await open()
  const field = page.getByRole('textbox', { name: 'Edit: Tea' })
  await hydrated(page)
  await page.getByRole('link', { name: /^Edit ?: Water/ }).click()
  await page.getByRole('link', { name: /^Edit ?: Tea/ }).click()
  await field.fill('## Green tea')
  await page.getByRole('textbox', { name: 'Add a takeaway: Jam' }).fill('Stir')
  await page.getByRole('textbox', { name: 'Add a takeaway: Cake' }).fill('Bake')
  await expect(page.getByRole('link', { name: '3 unsaved edits' })).toBeVisible()

  await save({ markdown: '## Milk\n\n## Water\n\nBoil it\n\n## Tea\n\n## Cake' })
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
  expect((await notes()).status).toBe('draft')

  await button(page, 'Save topic').click()
  await expect(page.getByRole('link', { name: /^Edit ?: Green tea/ })).toBeFocused()
  await button(page, 'Publish the notes').click()
  await expect(page.getByText('Published for everyone')).toBeVisible()
  expect((await notes()).markdown).toBe(
    '## Milk\n\n## Water\n\nBoil it\n\n## Green tea\n\n## Cake\n\n### Takeaways\n\n- Bake',
  )
})

test('the next draft of a series starts with the last choice, but not with its emails', async ({ page }) => {
  const first = await aDraft(page)
  await first.save({})
  await first.open()
  await page.getByLabel(/^Also email the/).check()
  await publishFromReview(page)
  await expect(page.getByText('Published for everyone')).toBeVisible()

  const { id, save, open } = await aDraft(page, first.seriesId)
  await save({})
  await open()
  await expect(page.getByLabel('Everyone on the web')).toBeChecked()
  await expect(page.getByLabel(/^Also email the/)).not.toBeChecked()

  await test.step('it doesn’t replace a narrower choice that was refused', async () => {
    await page.getByLabel('Only people with the link').check()
    await save({ markdown: '## Changed' })
    await button(page, 'Share the notes').click()
    await expect(page.getByText(/^Nothing was published or shared just now/)).toBeVisible()
    await expect(page.getByLabel('Everyone on the web')).not.toBeChecked()
  })

  await test.step('it goes once the Chatham House Rule applies, also on an open page', async () => {
    await open()
    await expect(page.getByLabel('Everyone on the web')).toBeChecked()
    await rowsOf(await siteDatabase(), 'UPDATE "Event" SET "chathamHouse" = true WHERE "id" = $1', [id])
    await page.getByRole('textbox', { name: 'Add a takeaway: Changed' }).fill('Listen')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('listitem').getByText('Listen')).toBeVisible()
    await expect(page.getByLabel('Everyone on the web')).not.toBeChecked()
  })
})

test('unsaved text opens in the editor, and an older page publishes nothing meanwhile', async ({ page, context }) => {
  const { id, notes, save, open } = await aDraft(page)
  await save({})
  await open()

  const other = await context.newPage()
  await other.goto(paths.organizeNotesEditor(id))
  await expect(other.locator('.cm-editor')).toBeVisible()
  await other.getByRole('textbox', { name: 'Notes', exact: true }).fill('Without the name')
  await expect(other.getByText('Autosaved.')).toBeVisible()

  await page.getByLabel('Everyone on the web').check()
  await button(page, 'Publish the notes').click()

  await expect(page.getByText('Save or discard your changes first.')).toBeVisible()
  await expect(page.locator('[name="markdown"]')).toHaveValue('Without the name')
  expect((await notes()).status).toBe('draft')

  await test.step('published notes can be taken back without losing it', async () => {
    await save({ action: 'publish' })
    await open()
    await button(page, 'Unpublish').click()
    await page.getByRole('alertdialog').getByRole('button', { name: 'Unpublish' }).click()
    await expect(page.getByText(/^Unpublished\. /)).toBeVisible()
    await expect(page.locator('[name="markdown"]')).toHaveValue('Without the name')
  })
})

test('Back from the editor keeps a correction, however fresh, and publishes nothing without it', async ({ page }) => {
  const { notes, save, open } = await aDraft(page)
  await save({})
  await open()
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

  await expect(page.locator('[name="markdown"]')).toHaveValue('Without the name')
  expect((await notes()).status).toBe('draft')
})

test('Unpublish on a stale page leaves notes that were shared since, and says so', async ({ page, context }) => {
  const { id, notes, save, open } = await aDraft(page)
  await save({ action: 'publish' })
  await open()
  await save({ action: 'unpublish' })
  const other = await context.newPage()
  await other.goto(paths.organizeNotes(id))
  await other.getByLabel('Only people with the link').check()
  await button(other, 'Share the notes').click()
  await expect(button(other, 'Stop sharing')).toBeVisible()
  const { revision } = await notes()

  await openNotesMenu(page)
  await button(page, 'Unpublish').click()
  await page.getByRole('alertdialog').getByRole('button', { name: 'Unpublish' }).click()

  await expect(page.getByText(/^Nothing was taken back/)).toBeVisible()
  await expect(button(page, 'Stop sharing')).toBeVisible()
  expect((await notes()).revision).toBe(revision)

  await test.step('notes that are a draft again show so, and a double click presses nothing beneath', async () => {
    await save({ action: 'publish' })
    await open()
    await save({ action: 'unpublish' })
    await openNotesMenu(page)
    await button(page, 'Unpublish').click()
    const clicks = await page.evaluateHandle(() => {
      const details: number[] = []
      document.body.addEventListener('click', ({ detail }) => details.push(detail))
      return details
    })

    await page.getByRole('alertdialog').getByRole('button', { name: 'Unpublish' }).dblclick()

    await expect(page.getByText(/^Unpublished\. /)).toBeVisible()
    await expect(page.getByText('Published for everyone')).toBeHidden()
    expect(await clicks.jsonValue()).toEqual([1])
  })
})
