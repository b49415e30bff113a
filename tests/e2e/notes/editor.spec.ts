import { expect, type Page } from '@playwright/test'
import sharp from 'sharp'
import { openWithoutScriptsYet, test } from '#tests/e2e/support/browser'
import { listenForComplaints } from '#tests/e2e/support/complaints'
import { openNotesEditor, openNotesMenu, publishFromReview } from '#tests/e2e/support/notes-draft'
import { axeFindings } from '#tests/support/browser/looks'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { freshAddress, signInAs, signInByMail } from '#tests/support/sites/site'

const picture = await sharp({ create: { width: 300, height: 200, channels: 3, background: 'teal' } })
  .png()
  .toBuffer()
const file = { name: 'table.png', mimeType: 'image/png', buffer: picture }

const field = (page: Page) => page.getByRole('textbox', { name: 'Notes', exact: true })
const typed = (page: Page) => page.locator('[name="markdown"]')
const kept = (page: Page) => page.getByText('We kept your unsaved changes.')
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

/** Signs in, and opens the draft notes of a new event. */
async function openNotes(page: Page, markdown: string) {
  const { id, slug } = await aMeeting('Written down')
  const tree = JSON.stringify({ type: 'root', children: [] })
  await rowsOf(await siteDatabase(), ...insertion('Notes', { eventId: id, markdown, tree }))
  await signInAs(page, 'organizer')
  const organizer = `/organize/events/${id}/notes?edit=1`
  await page.goto(organizer)
  return { organizer, address: `/notes/${slug}` }
}

const loaded = (page: Page) => expect(page.locator('.cm-editor')).toBeVisible()

const textsOnDevice = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('quorum text ')).length)

/** Saves the notes as another editor would. */
async function saveElsewhere(page: Page, markdown: string, action = 'save'): Promise<void> {
  const api = `/api${new URL(page.url()).pathname}`
  const { notes } = await (await page.request.get(api)).json()
  const data = { action, markdown, revision: notes.revision }
  await expect(await page.request.post(api, { data, headers: { origin: new URL(page.url()).origin } })).toBeOK()
}

/** Presses a button whose request reaches the server, but whose answer is lost. Autosaves fail meanwhile. */
async function pressAndLoseAnswer(page: Page, name: string): Promise<void> {
  const lost = Promise.withResolvers<void>()
  await page.route('**/organize/**', async (route) => {
    const isSave = route.request().postData()?.includes('intent"')
    if (isSave) await route.fetch()
    await route.abort()
    if (isSave) lost.resolve()
  })
  await press(page, name)
  await lost.promise
  await expect(page.locator('[data-action-pending]')).toHaveCount(0)
  await page.unrouteAll({ behavior: 'wait' })
}

/** A field, with its fold open. */
async function unfolded(page: Page, label: string) {
  const input = page.getByLabel(label, { exact: true })
  if (!(await input.isVisible())) await page.locator('details', { has: input }).locator('summary').click()
  return input
}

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
    [how, [...picture]] as const,
  )
}

/** Once a button to use a version has gone, presses the one that is left, as a double tap would. */
function pressWhatMovesUp(page: Page): Promise<void> {
  return page.evaluate(() => {
    const observer = new MutationObserver(() => {
      const buttons = document.querySelectorAll<HTMLElement>('[name="useMine"]')
      if (buttons.length !== 1) return

      observer.disconnect()
      buttons[0]?.click()
    })
    observer.observe(document.body, { childList: true, subtree: true })
  })
}

test('an organizer writes notes with a link, pictures and a photo, and gets a recap', async ({
  page,
  context,
  request,
}) => {
  const complaints = await listenForComplaints(context)
  const { address } = await openNotes(page, '## Clocks\n\n- They drift')
  await loaded(page)
  await expect(field(page)).toHaveCSS('font-size', '16px')
  await field(page).press('ControlOrMeta+End')
  await page.keyboard.press('Enter')
  await page.keyboard.type('See [[study notes')
  // The list for a shorter text may still be open, and takes no clicks.
  const list = page.locator('.cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)')
  await list.getByRole('option', { name: /^Study notes: distributed systems/ }).click()
  await expect(typed(page)).toHaveValue('## Clocks\n\n- They drift\n- See [[Study notes: distributed systems]]')

  await hand(page, 'paste')
  await hand(page, 'drop')
  const shown = String.raw`!\[\]\(/pictures/[\w-]+\)`
  await expect(typed(page)).toHaveValue(new RegExp(`^## Clocks\n\n${shown}\n+- They drift\n.*\n\n${shown}\n$`))
  const chooser = page.waitForEvent('filechooser')
  await press(page, 'Add picture')
  await (await chooser).setFiles({ ...file, buffer: Buffer.from('No picture') })
  await expect(page.getByText('table.png: We can’t read that file.')).toBeVisible()
  await page.getByLabel('Photos').setInputFiles([file, file])
  await page.getByLabel('What photo 2 shows').fill('Our table. '.repeat(200))
  await expect(page.getByLabel('What photo 2 shows')).toHaveAccessibleDescription(/up to 300 characters/)
  await page.getByLabel('What photo 2 shows').fill('Our table')
  await press(page, 'Remove photo 1')
  await (await unfolded(page, 'Recording')).fill('https://example.org/video')
  await (await unfolded(page, 'People who came')).fill('14')
  expect(await axeFindings(page)).toEqual([])

  await press(page, 'Preview')
  const preview = page.getByRole('region', { name: 'Preview (not saved)' })
  await expect(preview.getByRole('link', { name: /^Study notes/ })).toHaveAttribute('href', /^\/resources\//)
  await expect(preview.getByRole('img').first()).toHaveJSProperty('naturalWidth', 300)
  const source = (await preview.getByRole('img').first().getAttribute('src')) ?? ''
  expect((await request.get(source)).status()).toBe(404)

  await press(page, 'Save draft')
  await expect(page.getByRole('article').getByRole('img', { name: 'Our table' })).toBeVisible()
  await publishFromReview(page)
  await openNotesMenu(page)
  await page.getByRole('link', { name: 'Post a recap on LinkedIn' }).click()
  const post = new RegExp(`the 14 people[^]*• Clocks[^]*${address}\n\nNext up: .+, on `)
  await expect(page.getByLabel('Text of the post')).toHaveValue(post)
  const recap = page.getByRole('img', { name: /its first photo/ })
  await recap.scrollIntoViewIfNeeded()
  await expect(recap).toHaveJSProperty('naturalHeight', 627)
  expect((await request.get(source)).status()).toBe(200)
  await page.goto(address)
  await expect(page.getByRole('article').getByRole('img')).toHaveCount(2)
  await expect(page.getByRole('img', { name: 'Our table' })).toBeInViewport()
  await expect(page.getByRole('link', { name: 'Watch the recording' })).toHaveAttribute(
    'href',
    'https://example.org/video',
  )
  await expect(page.getByText('14 came')).toBeVisible()
  expect(complaints).toEqual([])
})

test('what was typed offline is autosaved later, returns in another tab, and is never published', async ({
  page,
  context,
  request,
}) => {
  const { organizer, address } = await openNotes(page, 'In the open')
  await press(page, 'Save draft')
  await publishFromReview(page)
  await expect(page.getByText('Published. Everyone')).toBeVisible()
  await openNotesEditor(page)
  await loaded(page)
  await context.setOffline(true)
  await field(page).fill('Half a thought')
  await expect(page.getByText('Autosave isn’t working.')).toBeVisible()
  await context.setOffline(false)
  await expect(page.getByText('Autosaved.')).toBeVisible()
  expect(await (await request.get(address)).text()).not.toContain('Half a thought')

  const other = await context.newPage()
  await other.goto(organizer.replace('?edit=1', ''))
  await expect(typed(other)).toHaveValue('Half a thought')
  await press(other, 'Discard changes')
  await expect(other.getByText('Changes discarded.')).toBeVisible()
  await expect(typed(other)).toHaveValue('In the open')
  for (const tab of [other, page]) {
    await tab.reload()
    await expect(typed(tab)).toHaveValue('In the open')
    await expect(kept(tab)).toHaveCount(0)
  }
})

test('text that reached no autosave outlasts its session and tab, and keeps its revision', async ({
  page,
  context,
}) => {
  const { organizer } = await openNotes(page, 'One\n\nBen said so\n\nThree')
  await loaded(page)
  await saveElsewhere(page, 'One\n\nThree', 'publish')
  await context.clearCookies()
  await field(page).fill('One\n\nBen said so\n\nDrei')
  await expect(page.getByText('You’re signed out.')).toBeVisible()
  await page.close()

  const later = await context.newPage()
  await signInAs(later, 'organizer')
  await later.goto(organizer.replace('?edit=1', ''))
  await expect(later.getByText('You have unsaved changes on this device.')).toBeVisible()
  await openNotesEditor(later)
  await loaded(later)
  await expect(kept(later)).toBeVisible()
  await expect(later.getByText('Autosaved.')).toBeVisible()
  expect(await textsOnDevice(later)).toBe(0)

  await context.setOffline(true)
  await press(later, 'Save')
  await expect(later.getByText('nothing was saved')).toBeVisible()
  await context.setOffline(false)
  await field(later).press('ControlOrMeta+End')
  await later.keyboard.type('!')
  await press(later, 'Save')
  await expect(later.getByText('Someone else just saved these notes.')).toBeVisible()
  await expect(typed(later)).toHaveValue('One\n\nDrei!')

  await press(later, 'Save')
  await expect(later.getByRole('article')).toContainText('Drei!')
  await expect.poll(() => textsOnDevice(later)).toBe(0)
})

test('a save whose answer was lost counts as saved, so what is cut afterwards stays cut', async ({ page }) => {
  await openNotes(page, 'One')
  await loaded(page)
  await field(page).fill('One\n\nTwo')
  await pressAndLoseAnswer(page, 'Save draft')
  await field(page).fill('One\n\nTwo and three')
  await press(page, 'Save draft')
  await expect(page.getByRole('article')).toContainText('Two and three')

  await openNotesEditor(page)
  await loaded(page)
  await field(page).fill('One\n\nBen said so')
  await pressAndLoseAnswer(page, 'Save draft')
  await saveElsewhere(page, 'One')
  await press(page, 'Save draft')
  await expect(page.getByText('Someone else just saved these notes.')).toBeVisible()
  await expect(typed(page)).toHaveValue('One')
})

test('a new page whose answer was lost is added once', async ({ page }) => {
  const title = `Added once ${crypto.randomUUID()}`
  await signInAs(page, 'organizer')
  await page.goto('/organize/library/entries/new')
  await page.getByLabel('Title').fill(title)
  await page.getByLabel('Description').fill('A first try')
  await pressAndLoseAnswer(page, 'Save draft')
  await page.reload()
  await expect(kept(page)).toBeVisible()
  await page.getByLabel('Description').fill('A second try')
  await press(page, 'Save draft')
  await expect(page.getByRole('heading', { name: title })).toBeVisible()
  const pages = await rowsOf(await siteDatabase(), 'SELECT "description" FROM "Entry" WHERE "title" = $1', [title])
  expect(pages).toEqual([{ description: 'A second try' }])
  await expect.poll(() => textsOnDevice(page)).toBe(0)
})

for (const answer of ['a success', 'a conflict'])
  test(`the editor is locked for 20 seconds of a save, and ${answer} keeps what is typed later`, async ({ page }) => {
    await page.clock.install()
    await openNotes(page, 'One\n\nTwo')
    await loaded(page)
    if (answer === 'a conflict') await saveElsewhere(page, 'Uno\n\nTwo')
    const arrival = Promise.withResolvers<void>()
    await page.route('**/organize/**', async (route) => {
      if (route.request().postData()?.includes('formId"') && !route.request().postData()?.includes('intent"'))
        return route.abort()
      await arrival.promise
      await route.continue()
    })
    await field(page).fill('One\n\nDos')
    await press(page, 'Save draft')
    await expect(page.locator('[inert] .cm-editor')).toBeVisible()
    await page.clock.fastForward(20_000)
    await expect(page.locator('[inert] .cm-editor')).toHaveCount(0)
    await field(page).fill('One\n\nDos y tres')
    arrival.resolve()

    if (answer === 'a success') await openNotesEditor(page)
    else {
      await expect(page.getByText('Someone else just saved these notes.')).toBeVisible()
      await expect(typed(page)).toHaveValue('One\n\nDos y tres')
      await press(page, 'Save draft')
      await expect(typed(page)).toHaveValue('Uno\n\nDos y tres')
    }
    await expect(typed(page)).toHaveValue(/Dos y tres$/)
    await press(page, 'Save draft')
    await expect(page.getByRole('article')).toContainText('Dos y tres')
  })

test('a save that hangs can be sent again after 20 seconds', async ({ page }) => {
  await page.clock.install()
  await openNotes(page, 'One')
  await loaded(page)
  let hasHung = false
  await page.route('**/organize/**', (route) => {
    if (hasHung || !route.request().postData()?.includes('intent"')) return route.continue()

    hasHung = true
    return undefined
  })

  await field(page).fill('One, two')
  await press(page, 'Save draft')
  await expect.poll(() => hasHung).toBe(true)
  await page.clock.fastForward(21_000)
  await expect(page.locator('[inert] .cm-editor')).toHaveCount(0)
  await field(page).fill('One, two, three')
  await press(page, 'Save draft')

  await expect(page.getByRole('article')).toContainText('One, two, three')
  await expect(page.locator('.form-notice')).toHaveCount(0)
})

test('one press of Discard ends a restored version and the other fields, in the tab and on the server', async ({
  page,
}) => {
  const { organizer } = await openNotes(page, 'Ben\nsaid so')
  await loaded(page)
  await field(page).fill('Someone said so')
  await press(page, 'Save draft')
  await expect(page.getByText('Saved.', { exact: true })).toBeVisible()
  await openNotesEditor(page)
  await loaded(page)
  await field(page).fill('Half a thought')
  await (await unfolded(page, 'Slides')).fill('https://example.org/slides')
  await page.locator('summary', { hasText: 'Versions' }).click()
  await page.locator('[name="compare"]').last().click()
  await press(page, 'Restore this version')
  await expect(typed(page)).toHaveValue('Ben\nsaid so')
  await expect(page.getByText('Autosaved.')).toBeVisible()
  await page.reload()
  await expect(kept(page)).toHaveCount(1)
  await expect(typed(page)).toHaveValue('Ben\nsaid so')
  await press(page, 'Discard changes')
  await expect(page.getByText('Changes discarded.')).toBeVisible()
  for (const look of [() => null, () => page.goBack(), () => page.goto(organizer)]) {
    await look()
    await expect(typed(page)).toHaveValue('Someone said so')
    await expect(page.getByLabel('Slides')).toHaveValue('')
    await expect(kept(page)).toHaveCount(0)
  }
})

test('Discard also ends the tab’s changes if it is pressed before the scripts have loaded', async ({ page }) => {
  const { organizer } = await openNotes(page, 'Saved')
  await loaded(page)
  await field(page).fill('Typed')
  await (await unfolded(page, 'Slides')).fill('https://example.org/slides')
  await expect(page.getByText('Autosaved.')).toBeVisible()
  const loadScripts = await openWithoutScriptsYet(page, organizer)
  await page.getByRole('button', { name: 'Discard changes' }).click({ noWaitAfter: true })
  await page.waitForURL(/done=discarded/, { waitUntil: 'commit' })
  await loadScripts()
  await loaded(page)
  await expect(kept(page)).toHaveCount(0)
  await expect(page.getByLabel('Slides')).toHaveValue('')
  await (await unfolded(page, 'Slides')).fill('https://example.org/later')
  await page.reload()
  await expect(page.getByLabel('Slides')).toHaveValue('https://example.org/later')
})

test('Back returns to the autosaved text', async ({ page }) => {
  await openNotes(page, 'Saved')
  await loaded(page)
  await field(page).fill('Typed\non two lines')
  await expect(page.getByText('Autosaved.')).toBeVisible()
  await page.getByRole('link', { name: 'People', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'People', level: 1 })).toBeVisible()
  await page.goBack()
  await expect(typed(page)).toHaveValue('Typed\non two lines')
  await expect(kept(page)).toHaveCount(1)
})

test('what is typed after a pasted picture comes below it', async ({ page }) => {
  await openNotes(page, 'Photos:')
  await loaded(page)
  await field(page).press('ControlOrMeta+End')
  await hand(page, 'paste')
  await expect(typed(page)).toHaveValue(/\/pictures\//)
  await page.keyboard.type('Our table')
  await expect(typed(page)).toHaveValue(/^Photos:\n\n!\[\]\(.+\)\nOur table$/)
})

test('a note-taker finds the editor on the event’s page, and saves a draft', async ({ page }) => {
  const { id: eventId, slug } = await aMeeting('Taken down')
  const [database, email] = [await siteDatabase(), freshAddress('nora')]
  await signInByMail(page.request, email, 'Nora')
  const tree = JSON.stringify({ type: 'root', children: [] })
  await rowsOf(database, ...insertion('Notes', { eventId, markdown: 'Said', tree }))
  const [person] = await rowsOf<{ id: string }>(database, 'SELECT "id" FROM "Person" WHERE "email" = $1', [email])
  await rowsOf(
    database,
    ...insertion('EventRole', { eventId, personId: person?.id, role: 'note-taker', accepted: true }),
  )
  await page.goto(`/events/${slug}`)
  await page.getByRole('link', { name: 'Edit notes' }).click()
  await loaded(page)
  await field(page).fill('Said and done')
  await expect(page.getByText('Autosaved.')).toBeVisible()
  await press(page, 'Save draft')
  await expect(page.getByText('Saved.', { exact: true })).toBeVisible()
  await expect(page.getByText('An organizer decides who can read it.')).toBeVisible()
  await expect(page.getByRole('radio')).toHaveCount(0)
  await expect(page.getByRole('article')).toContainText('Said and done')

  await test.step('text that only the device has can be copied once the notes are published', async () => {
    await openNotesEditor(page)
    await loaded(page)
    await page.route('**/organize/**', (route) =>
      route.request().method() === 'POST' ? route.abort() : route.continue(),
    )
    await field(page).fill('One more thing')
    await rowsOf(database, `UPDATE "Notes" SET "status" = 'published', "publishedAt" = now() WHERE "eventId" = $1`, [
      eventId,
    ])
    await page.reload()
    await expect(page.getByLabel('Your unsaved text')).toHaveValue('One more thing')
    await press(page, 'Discard changes')
    await expect(page.getByLabel('Your unsaved text')).toHaveCount(0)
    expect(await textsOnDevice(page)).toBe(0)
  })
})

test('what was typed before the scripts arrived stays, and typing goes on at the cursor', async ({ page }) => {
  const { organizer } = await openNotes(page, 'Saved')
  const loadScripts = await openWithoutScriptsYet(page, organizer)
  await field(page).press('ControlOrMeta+Home')
  await page.keyboard.type('Early ')
  await loadScripts()
  await loaded(page)
  await page.keyboard.type('Late ')
  await expect(typed(page)).toHaveValue('Early Late Saved')
  await expect(page.getByText('Autosaved.')).toBeVisible()
})

test('a save waits for a picture that is still uploading', async ({ page }) => {
  const { organizer } = await openNotes(page, 'Words')
  await loaded(page)
  const arrival = Promise.withResolvers<void>()
  await page.route(`**${organizer}`, async (route) => {
    await arrival.promise
    await route.continue()
  })
  await hand(page, 'paste')
  await expect(page.getByText('Uploading a picture…')).toBeVisible()
  await press(page, 'Save draft')
  await expect(page.getByText('A picture is still uploading.')).toBeVisible()
  arrival.resolve()
  await expect(page.getByText('Autosaved.')).toBeVisible()
  await expect(typed(page)).toHaveValue(/^Words\n\n!\[\]\(\/pictures\//)
})

test('the summary of an event gets the editor with the first click', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.goto('/organize/events/new')
  const summary = page.getByRole('textbox', { name: /^Summary/ })
  await summary.fill('Bring **questions**')
  await expect(page.locator('.cm-editor')).toHaveCount(0)
  await expect(async () => {
    await summary.click()
    await expect(page.locator('.cm-content')).toBeFocused({ timeout: 2_000 })
  }).toPass()
  await page.keyboard.type(', please')
  await page.reload()
  await expect(summary).toHaveValue('Bring **questions**, please')
  await press(page, 'Preview')
  await expect(page.getByRole('region', { name: 'Preview (not saved)' })).toHaveText('Bring questions, please')
})

for (const javaScriptEnabled of [true, false])
  test.describe(javaScriptEnabled ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled })

    test('"Save draft" publishes nothing after someone else has published, and both keep their changes', async ({
      page,
      context,
      request,
    }) => {
      const { organizer, address } = await openNotes(page, 'One\n\nTwo')
      const other = await context.newPage()
      await other.goto(organizer)
      if (javaScriptEnabled) for (const tab of [page, other]) await loaded(tab)
      await field(other).fill('Uno\n\nTwo')
      await (await unfolded(other, 'Slides')).fill('https://example.org/slides')
      await press(other, 'Save draft')
      await publishFromReview(other)
      await expect(other.getByText('Published. Everyone')).toBeVisible()

      await field(page).fill('One\n\nNot for everyone')
      await (await unfolded(page, 'People who came')).fill('14')
      await press(page, 'Save draft')
      await expect(page.getByText('Someone else just published these notes.')).toBeVisible()
      await expect(page.locator('.notes-editor .badge')).toHaveText('Published')
      await expect(page.getByRole('button', { name: 'Save draft' })).toHaveCount(0)
      await expect(page.getByRole('region', { name: 'Their changes' }).getByRole('insertion')).toContainText('Uno')
      await expect(typed(page)).toHaveValue('Uno\n\nNot for everyone')
      await expect(page.getByLabel('Slides')).toHaveValue('https://example.org/slides')
      await expect(page.getByLabel('People who came')).toHaveValue('14')
      await expect(page.locator('[aria-invalid="true"]')).toHaveCount(0)
      if (javaScriptEnabled) await expect(field(page)).toContainText('Uno')
      expect(await (await request.get(address)).text()).not.toContain('Not for everyone')

      await press(page, 'Save')
      await expect(page.getByText('Someone else just')).toHaveCount(0)
      expect(await (await request.get(address)).text()).toContain('Not for everyone')
    })

    test('where both changed the same lines, the saved text stays until you use your version', async ({ page }) => {
      await openNotes(page, 'One\n\nBen said so\n\nThree\n\nFour')
      if (javaScriptEnabled) await loaded(page)
      await saveElsewhere(page, 'One\n\nThree\n\nVier')
      await field(page).fill('One\n\nBen said so twice\n\nThree\n\nCuatro')
      await press(page, 'Save draft')
      const overlaps = page.getByRole('region', { name: 'You both changed these lines' }).getByRole('listitem')
      await expect(overlaps).toHaveText([/Ben said so twice/, /Vier.*Cuatro/])
      await expect(typed(page)).toHaveValue('One\n\nThree\n\nVier')
      if (javaScriptEnabled) expect(await axeFindings(page)).toEqual([])

      await field(page).fill('Zero\n\nOne\n\nThree\n\nVier')
      if (javaScriptEnabled) await pressWhatMovesUp(page)
      await overlaps.last().getByRole('button', { name: 'Use my version' }).click()
      await expect(overlaps).toHaveText([/Ben said so twice/])
      await expect(typed(page)).toHaveValue('Zero\n\nOne\n\nThree\n\nCuatro')
      await press(page, 'Save draft')
      await expect(page.getByRole('article')).toContainText('Cuatro')
      await expect(page.getByRole('article')).not.toContainText('Ben')
    })

    test('an organizer adds a photo, previews, compares a version and restores it', async ({ page }) => {
      const { address } = await openNotes(page, 'Ben said so')
      if (javaScriptEnabled) await loaded(page)
      await field(page).fill('Someone said so')
      await page.getByLabel('Photos').setInputFiles(file)
      await press(page, 'Preview')
      await expect(page.getByRole('region', { name: 'Preview (not saved)' })).toHaveText('Someone said so')
      await expect(page.locator('[name="photos"]')).toHaveValue(/\/pictures\//)
      await press(page, 'Save draft')
      await expect(page.getByText('Saved.', { exact: true })).toBeVisible()

      await openNotesEditor(page)
      await page.locator('summary', { hasText: 'Versions' }).click()
      await page.locator('[name="compare"]').last().click()
      await expect(page.getByRole('deletion')).toContainText('Someone said so')
      // The toast of the save would otherwise end while axe looks at it.
      await expect(page.locator('.toast')).toHaveCount(0)
      if (javaScriptEnabled) expect(await axeFindings(page)).toEqual([])
      await press(page, 'Restore this version')
      await expect(typed(page)).toHaveValue('Ben said so')
      // Enter in a field saves, although other buttons come first.
      await (await unfolded(page, 'Slides')).press('Enter')
      await expect(page.getByText('That version is in the editor.')).toHaveCount(0)
      await page.goto(address)
      await expect(page.getByRole('article')).toContainText('Ben said so')
      await expect(page.getByRole('img', { name: 'Photo 1 of the event' })).toBeVisible()
    })
  })

test('the editor has its styles on a page that a link opened without loading it', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.goto('/organize')
  await page
    .getByRole('link', { name: /^New event/ })
    .first()
    .click()
  await page.getByLabel('Summary').click()
  await expect(page.locator('.cm-content')).toHaveCSS('white-space', 'break-spaces')
})

test('Ctrl+F finds and replaces a name that the editor hasn’t drawn', async ({ page }) => {
  await openNotes(page, `## Clocks\n\n${'- They drift\n'.repeat(300)}- Zelda had an outage`)
  await loaded(page)
  await expect(field(page)).not.toContainText('Zelda')

  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type('zelda')
  await page.keyboard.press('Enter')
  await expect(page.locator('.cm-searchMatch-selected')).toBeInViewport()
  expect(await axeFindings(page)).toEqual([])

  // If the text took the focus, the next key would overwrite the match.
  await page.getByLabel('Whole words').check()
  await expect(field(page)).not.toBeFocused()

  await page.getByLabel('Replace with').fill('Someone')
  await press(page, 'Replace all')
  await expect(typed(page)).toHaveValue(/- Someone had an outage$/)
})

test('Tab indents in a list, Ctrl+I costs no text, and Escape and Tab leave for no checkbox', async ({ page }) => {
  await openNotes(page, '## Clocks\n\n- They drift')
  await loaded(page)

  for (const key of ['ControlOrMeta+End', 'Enter', 'Tab']) await field(page).press(key)
  await page.keyboard.type('a ')
  await page.keyboard.press('ControlOrMeta+i')
  await page.keyboard.type('lot')
  await expect(typed(page)).toHaveValue('## Clocks\n\n- They drift\n  - a lot')

  for (const key of ['Shift+ArrowLeft', 'Escape', 'Tab']) await page.keyboard.press(key)
  await expect(field(page)).not.toBeFocused()
  await expect(page.locator('[type="checkbox"]:focus')).toHaveCount(0)
})
