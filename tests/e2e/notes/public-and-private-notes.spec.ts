import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { joinBoardAs } from '#tests/support/browser/guest'
import { aBoardThatNamesBen, aPrivateBoard } from '#tests/support/sites/notes'
import { signInAs, unfold } from '#tests/support/sites/site'
import { field, openEditor, typed } from './editor-page.ts'

test('the note field and the big screen follow the setting that makes the notes private', async ({ page, browser }) => {
  await using bensDevice = await browser.newContext()
  await using outsidersDevice = await browser.newContext()
  const [ben, outsider] = [await bensDevice.newPage(), await outsidersDevice.newPage()]
  await signInAs(page, 'organizer')
  const { board, moderate, close, topicId, lineId } = await aBoardThatNamesBen(page.request, ben.request)

  await Promise.all([ben.goto(board), page.goto(`${board}/screen`), outsider.goto(`${board}/screen`)])
  await expect(ben.getByLabel('Add a note to Clocks')).toHaveAccessibleDescription(/^Anyone can read it/)
  await expect(outsider.getByText('Ben broke the clock')).toBeVisible()

  await moderate({ type: 'change-settings', settings: { notesHidden: true } })
  await moderate({ type: 'add-line', topicId, kind: 'takeaway', text: 'Use two clocks' })
  await expect(ben.getByLabel('Add a note to Clocks')).toHaveAccessibleDescription(/^For those who take part/)
  await expect(outsider.getByText('What should we remember?')).toBeVisible()
  await expect(outsider.getByText('Ben broke the clock')).toBeHidden()

  await moderate({ type: 'hide', what: 'line', targetId: lineId })
  await expect(page.getByText('Use two clocks')).toBeVisible()

  await close()
  await expect(ben.getByRole('region', { name: 'From the discussion' })).toContainText('Use two clocks')
})

test('the editor points out names and email addresses while they are typed', async ({ page, request }) => {
  await signInAs(page, 'organizer')
  const { notes, close } = await aBoardThatNamesBen(page.request, request)
  await close()
  await openEditor(page, notes)

  await unfold(page, 'Board privacy')
  await page.getByLabel('Chatham House Rule').check()
  await expect(page.getByText('Look for Ben.')).toBeVisible()
  await expect(page.locator('.cm-content mark')).toHaveText(['Ben'])

  const draft = await typed(page).inputValue()
  const privateDetails = page.getByRole('status').filter({ hasText: 'these email addresses' })
  await field(page).fill(`${draft}\nWrite to kim@example.org`)
  await expect(privateDetails).toContainText('kim@example.org')

  await field(page).fill(draft.replace('Ben', 'Someone'))
  await expect(privateDetails).toBeHidden()
  await expect(page.getByText('Look for Ben.')).toBeHidden()
})

test('an action that is checked off in Organize stays there, with Undo', async ({ page, request }) => {
  await signInAs(page, 'organizer')
  const { action, close } = await aBoardThatNamesBen(page.request, request)
  await close()

  await page.goto('/organize')
  await page.getByRole('button', { name: `Done: ${action}` }).click()
  await expect(page.getByRole('button', { name: `Undo: ${action}` })).toBeVisible()
})

test('a moderator or the room’s link lets people read a private board', async ({
  page: moderator,
  browser,
  request: visitor,
}) => {
  await signInAs(moderator, 'organizer')
  const { id, board, moderate, discuss } = await aPrivateBoard(moderator.request)
  const participants = `/api/boards/${id}/participants`

  await test.step('a member waits by opening the board, and one press lets in all who weren’t turned down', async () => {
    await using device = await browser.newContext()
    const member = await device.newPage()
    await signInAs(member, 'member')
    await member.goto(board)
    await discuss()
    await expect(member.getByText('The notes are private, so ask a moderator')).toBeVisible()
    await expect(member.getByText('Half of my team')).toHaveCount(0)
    await visitor.post(participants, { data: { id: newId(), name: 'Zoë' } })

    await using strangersDevice = await browser.newContext()
    await strangersDevice.request.post(participants, {
      data: { id: newId(), name: 'A stranger with a very long name' },
    })

    await moderator.goto(board)
    const waiting = moderator.getByRole('region', { name: 'Waiting to read the notes' })
    await expect(waiting.getByRole('listitem')).toHaveCount(3)
    const lastButton = waiting.getByRole('button', { name: 'Let in Zoë' })
    const placeBefore = await lastButton.boundingBox()
    await waiting.getByRole('button', { name: /^Turn down A stranger/ }).click()
    await expect(waiting.getByText('Turned down')).toBeVisible()
    expect(await lastButton.boundingBox()).toEqual(placeBefore)

    await waiting.getByRole('button', { name: 'Let all in' }).click()
    await expect(member.getByText('Half of my team')).toBeVisible()
    await expect(waiting).toBeHidden()
    expect(await (await visitor.get(board)).text()).toContain('Half of my team')
    expect(await (await strangersDevice.request.get(board)).text()).not.toContain('Half of my team')
  })

  await test.step('the big screen has the room’s link only from Share, and follows Change code', async () => {
    await moderator.getByRole('button', { name: 'Share' }).click()
    const opened = moderator.context().waitForEvent('page')
    await moderator.getByRole('link', { name: 'Open the big screen' }).click()
    const wall = await opened
    const shown = wall.locator('.wall-address')
    await expect(shown).toContainText(/#\w{10}$/)
    const old = (await shown.textContent()) ?? ''

    await moderator.getByRole('button', { name: 'Change code' }).click()
    await expect(shown).not.toHaveText(old)
    await expect(shown).toHaveText((await moderator.locator('a.invite-address').textContent()) ?? '')
    await wall.goto(`${board}/screen`)
    await expect(shown).toHaveText(/\/b\/\w{6}$/)
    await wall.close()
  })

  const { pathname, hash } = new URL((await moderator.locator('a.invite-address').getAttribute('href')) ?? '')
  await moderator.close()

  await test.step('the link opens the notes to a newcomer', async () => {
    await using device = await browser.newContext()
    const newcomer = await device.newPage()
    await newcomer.goto(pathname + hash)
    await joinBoardAs(newcomer, 'Yan')
    await expect(newcomer.getByText('Half of my team')).toBeVisible()
    await expect(newcomer).toHaveURL(/\/board$/)
  })

  await test.step('it opens them to an onlooker of the closed board', async () => {
    await using device = await browser.newContext()
    const onlooker = await device.newPage()
    await onlooker.request.post(participants, { data: { id: newId(), name: 'x' } })
    await moderate({ type: 'set-phase', phase: 'closed' })
    await onlooker.goto(pathname)
    await expect(onlooker.getByText('The notes are private, so ask a moderator')).toBeVisible()
    await onlooker.goto(pathname + hash)
    await expect(onlooker.getByText('Half of my team')).toBeAttached()
  })
})
