import { expect, type Page } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { openNotesEditor } from '#tests/e2e/support/notes-draft'
import { axeFindings } from '#tests/support/browser/looks'
import { query } from '#tests/support/database/dump'
import { aDraftToEdit, signInAsNoteTaker } from '#tests/support/sites/notes'
import { signInAs, signInByApi } from '#tests/support/sites/site'
import {
  aDraft,
  field,
  loaded,
  openDraft,
  openEditor,
  picture,
  press,
  typed,
  unfolded,
  untilAutosaved,
} from './editor-page.ts'

// The editor loses no text: not to the network, an ended session or another editor.

const kept = (page: Page) => page.getByText('We kept your unsaved changes.')

const textsOnDevice = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('quorum text ')).length)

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

test('what was typed offline is autosaved later, and Back returns to it', async ({ page, context }) => {
  await openDraft(page, 'Saved')
  await context.setOffline(true)
  await field(page).fill('Typed\non two lines')
  await expect(page.getByText('Autosave isn’t working.')).toBeVisible()

  await context.setOffline(false)
  await expect(page.getByText('Autosaved.')).toBeVisible()
  // A copy on the device would outlast a Discard in another tab.
  expect(await textsOnDevice(page)).toBe(0)

  await page.getByRole('link', { name: 'People', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'People', level: 1 })).toBeVisible()
  await page.goBack()
  await expect(typed(page)).toHaveValue('Typed\non two lines')
  await expect(kept(page)).toHaveCount(1)
})

test('text that reached no autosave outlasts its session and tab, and keeps its revision', async ({
  page,
  context,
}) => {
  const notes = await openDraft(page, 'One\n\nBen said so\n\nThree')
  await notes.publish('One\n\nThree')
  await context.clearCookies()
  await field(page).fill('One\n\nBen said so\n\nDrei')
  await field(page).blur()
  await expect(page.getByText('You’re signed out.')).toBeVisible()
  await page.close()

  const later = await context.newPage()
  await signInAs(later, 'organizer')
  await later.goto(notes.review)
  await expect(later.getByText('You have unsaved changes on this device.')).toBeVisible()
  await openNotesEditor(later)
  await loaded(later)
  await expect(kept(later)).toBeVisible()
  await untilAutosaved(later)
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

test('a note-taker can copy text that only the device has once the notes are published', async ({ page, request }) => {
  await signInByApi(request, 'organizer')
  const notes = await aDraftToEdit(request, 'Said')
  await signInAsNoteTaker(page.request, notes.id, 'Nora')
  await openEditor(page, notes)
  await page.route('**/organize/**', (route) =>
    route.request().method() === 'POST' ? route.abort() : route.continue(),
  )
  await field(page).fill('One more thing')

  await notes.publish()
  await page.reload()
  await expect(page.getByLabel('Your unsaved text')).toHaveValue('One more thing')

  await press(page, 'Discard changes')
  await expect(page.getByLabel('Your unsaved text')).toHaveCount(0)
  expect(await textsOnDevice(page)).toBe(0)
})

test('a save whose answer was lost counts as saved, so what is cut afterwards stays cut', async ({ page }) => {
  const notes = await openDraft(page, 'One')
  for (const text of ['One\n\nTwo', 'One\n\nBen said so']) {
    await field(page).fill(text)
    await pressAndLoseAnswer(page, 'Save draft')
    expect((await notes.read()).markdown).toBe(text)
  }

  await notes.save('One')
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

  const pages = await query('SELECT "description" FROM "Entry" WHERE "title" = $1', title)
  expect(pages).toEqual([{ description: 'A second try' }])
  await expect.poll(() => textsOnDevice(page)).toBe(0)
})

test('the editor is locked for 20 seconds of a save, and a conflict keeps what is typed later', async ({ page }) => {
  await page.clock.install()
  const notes = await openDraft(page, 'One\n\nTwo')
  await notes.save('Uno\n\nTwo')
  const arrival = Promise.withResolvers<void>()
  await page.route('**/organize/**', async (route) => {
    const sent = route.request().postData()
    const isAutosave = sent?.includes('formId"') && !sent.includes('intent"')
    if (isAutosave) return route.abort()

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
  await expect(page.getByText('Someone else just saved these notes.')).toBeVisible()
  await expect(typed(page)).toHaveValue('One\n\nDos y tres')
  await press(page, 'Save draft')
  await expect(typed(page)).toHaveValue('Uno\n\nDos y tres')
})

test('a save that hangs can be sent again after 20 seconds', async ({ page }) => {
  await page.clock.install()
  await openDraft(page, 'One')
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
  const notes = await aDraft(page, 'Ben\nsaid so')
  await notes.save('Someone said so')
  await openEditor(page, notes)
  await field(page).fill('Half a thought')
  await page.getByLabel('Photos').setInputFiles(picture)
  await page.getByLabel('What photo 1 shows').fill('Our table')

  await page.locator('summary', { hasText: 'Versions' }).click()
  await page.locator('[name="compare"]').last().click()
  await expect(page.getByRole('deletion')).toContainText('Half a thought')
  expect(await axeFindings(page, undefined, '.notes-editor')).toEqual([])
  await press(page, 'Restore this version')
  await expect(typed(page)).toHaveValue('Ben\nsaid so')
  await untilAutosaved(page)

  await page.reload()
  await expect(kept(page)).toHaveCount(1)
  await expect(typed(page)).toHaveValue('Ben\nsaid so')
  await expect(page.getByLabel('What photo 1 shows')).toHaveValue('Our table')

  await press(page, 'Discard changes')
  await expect(page.getByText('Changes discarded.')).toBeVisible()
  for (const look of [() => null, () => page.goBack(), () => page.goto(notes.editor)]) {
    await look()
    await expect(typed(page)).toHaveValue('Someone said so')
    await expect(page.locator('[name="photos"]')).toHaveValue('')
    await expect(kept(page)).toHaveCount(0)
  }
})

test('a save after someone else’s shows the merged notes, and where both changed the same lines', async ({ page }) => {
  const notes = await openDraft(page, 'One\n\nBen said so\n\nThree\n\nFour')
  const overlaps = page.getByRole('region', { name: 'You both changed these lines' }).getByRole('listitem')
  await notes.save('One\n\nThree\n\nVier', { slidesUrl: 'https://example.org/slides' })
  await notes.publish()

  await field(page).fill('One\n\nBen said so twice\n\nThree\n\nCuatro')
  const came = await unfolded(page, 'People who came')
  await came.fill('14')
  await press(page, 'Save draft')

  await test.step('the form has their text and fields, and the badge of published notes', async () => {
    await expect(overlaps).toHaveText([/Ben said so twice/, /Vier.*Cuatro/])
    await expect(typed(page)).toHaveValue('One\n\nThree\n\nVier')
    await expect(field(page)).toContainText('Vier')
    await expect(page.getByLabel('Slides')).toHaveValue('https://example.org/slides')
    await expect(came).toHaveValue('14')
    await expect(page.locator('.notes-editor .badge')).toHaveText('Published')
    expect(await axeFindings(page, undefined, '.notes-editor')).toEqual([])
  })

  await test.step('a double tap on “Use my version” takes only one', async () => {
    await field(page).fill('Zero\n\nOne\n\nThree\n\nVier')
    await pressWhatMovesUp(page)
    await overlaps.last().getByRole('button', { name: 'Use my version' }).click()
    await expect(overlaps).toHaveText([/Ben said so twice/])
    await expect(typed(page)).toHaveValue('Zero\n\nOne\n\nThree\n\nCuatro')
  })

  await test.step('Enter in a field saves, although other buttons come first', async () => {
    await (await unfolded(page, 'People who came')).press('Enter')
    await expect(page.getByRole('article')).toContainText('Cuatro')
    await expect(page.getByRole('article')).not.toContainText('Ben')
  })
})
