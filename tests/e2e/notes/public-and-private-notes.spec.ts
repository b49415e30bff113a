import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { openNotesEditor, publishFromReview } from '#tests/e2e/support/notes-draft'
import { joinBoardAs } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs, unfold } from '#tests/support/sites/site'

test('what an organizer edits out stays off the public board, and an action comes back until it is done', async ({
  page,
  browser,
  baseURL,
}) => {
  const startsAt = new Date(Date.now() - 600_000)
  const { id, slug } = await aMeeting('A reviewed record', { startsAt, endsAt: new Date(+startsAt + 3_600_000) })
  const board = `/events/${slug}/board`
  const action = `Measure the drift ${id.slice(0, 8)}`
  await signInAs(page, 'organizer')
  const moderate = async (command: object): Promise<string> => {
    const data = { id: newId(), ...command }
    expect((await page.request.post(`/api/boards/${id}/commands`, { data })).ok()).toBe(true)
    return data.id
  }
  const [ben, outsider] = [
    await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage(),
    await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage(),
  ]
  const benId = newId()
  await ben.request.post(`/api/boards/${id}/participants`, { data: { id: benId, name: 'Ben' } })
  await moderate({ type: 'let-in', participantIds: [benId] })
  const topicId = await moderate({ type: 'propose', title: 'Clocks' })
  await moderate({ type: 'set-phase', phase: 'discussing' })
  await moderate({ type: 'finish-topic', timeboxId: await moderate({ type: 'start-topic', topicId }) })
  const lineId = await moderate({ type: 'add-line', topicId, kind: 'takeaway', text: 'Ben broke the clock' })
  await moderate({ type: 'add-line', topicId, kind: 'action', text: action })

  await test.step('the note field and the wall follow the setting', async () => {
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
    await moderate({ type: 'restore', what: 'line', targetId: lineId })
    await moderate({ type: 'change-settings', settings: { notesHidden: false } })
    await moderate({ type: 'set-phase', phase: 'closed' })
  })

  await test.step('the editor points out the name, and the review offers to hide the board’s notes', async () => {
    await page.request.post(`/api/organize/events/${id}/notes`, { data: { action: 'begin' } })
    await page.goto(`/organize/events/${id}/notes`)
    await expect(page.getByLabel('Only people who took part')).toBeChecked()
    await expect(page.getByLabel('Only people who took part')).toBeHidden()
    await openNotesEditor(page)
    await unfold(page, 'Board privacy')
    await page.getByLabel('Chatham House Rule').check()
    await expect(page.getByText('Look for Ben.')).toBeVisible()
    await expect(page.locator('.cm-content mark')).toHaveText(['Ben'])
    const draft = await page.locator('[name="markdown"]').inputValue()
    const privateDetails = page.getByRole('status').filter({ hasText: 'these email addresses' })
    await page.getByLabel('Notes', { exact: true }).fill(`${draft}\nWrite to kim@example.org`)
    await expect(privateDetails).toContainText('kim@example.org')
    await page.getByLabel('Notes', { exact: true }).fill(draft.replace('Ben', 'Someone'))
    await expect(privateDetails).toBeHidden()
    await expect(page.getByText('Look for Ben.')).toBeHidden()
    await page.getByRole('button', { name: 'Save draft' }).click()
    await expect(page.getByRole('article')).toContainText('Someone broke the clock')
    await expect(page.getByText('Our check can miss names')).toBeVisible()
  })

  await test.step('sharing gives a link, and stopping ends it', async () => {
    await page.getByLabel('Only people with the link').check()
    await page.getByRole('button', { name: 'Share the notes' }).click()
    const link = await page.getByRole('textbox', { name: 'Link to these notes' }).inputValue()
    await outsider.goto(link)
    await expect(outsider.getByText('These notes are shared by link, and aren’t listed on the site.')).toBeVisible()
    await expect(outsider.getByRole('article')).toContainText('Someone broke the clock')
    await expect(outsider.getByRole('link', { name: 'Edit notes' })).toHaveCount(0)
    expect(await (await outsider.request.get(board)).text()).not.toContain('broke the clock')

    expect(await (await page.request.get(`/notes/${slug}`)).text()).toContain('This address isn’t that link')
    for (const address of ['/organize/events', `/organize/events/${id}`])
      expect(await (await page.request.get(address)).text(), address).toContain('Notes shared')

    await page.getByRole('button', { name: 'Stop sharing' }).click()
    await expect(page.getByRole('alertdialog')).toContainText('you can email the new link')
    await page.getByRole('alertdialog').getByRole('button', { name: 'Stop sharing' }).click()
    await expect(page.getByText('The link no longer works.')).toBeVisible()
    expect((await outsider.request.get(link)).status()).toBe(404)
  })

  await test.step('publishing shows the edited notes to everyone, but not the board’s', async () => {
    await publishFromReview(page)
    await expect(page.getByText('Published. Everyone can read them now.')).toBeVisible()
    for (const address of [board, `/notes/${slug}`, `/api/boards/${id}`, `/api/boards/${id}/export?format=md`])
      expect(await (await outsider.request.get(address)).text(), address).not.toMatch(/\bBen\b/)
    await expect(ben.getByRole('region', { name: 'From the discussion' })).toContainText('Ben broke the clock')
    for (const address of [`/events/${slug}`, board, `/notes/${slug}`]) {
      await outsider.goto(address)
      await expect(outsider.getByText('Chatham House: share what was said')).toBeVisible()
      await expect(outsider.getByText('Only people who take part can read the board’s notes.')).toBeVisible({
        visible: address === board,
      })
    }
  })

  await test.step('the action is on the next board and in Organize', async () => {
    const soon = new Date(Date.now() + 90 * 86_400_000)
    const next = await aMeeting('The one after', { startsAt: soon, endsAt: new Date(+soon + 3_600_000) })
    await outsider.goto(`/events/${next.slug}/board`)
    await outsider.locator('details', { hasText: action }).locator('summary').click()
    await expect(outsider.getByText(action)).toBeVisible()
    await page.goto('/organize')
    await page.getByRole('button', { name: `Done: ${action}` }).click()
    await expect(page.getByRole('button', { name: `Undo: ${action}` })).toBeVisible()
    await outsider.goto(`/notes/${slug}`)
    await expect(outsider.getByText(`☑ ${action}`)).toBeVisible()
  })
  await Promise.all([ben.context().close(), outsider.context().close()])
})

test('a member who opens a private board learns its rule and is let in, and the room’s link needs no press', async ({
  page,
  browser,
  baseURL,
}) => {
  const startsAt = new Date(Date.now() - 600_000)
  const times = { startsAt, endsAt: new Date(+startsAt + 3_600_000) }
  const { id, slug } = await aMeeting('A private hour', { ...times, mode: 'in-person', place: 'Back room' })
  const moderator = await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage()
  await signInAs(moderator, 'organizer')
  const moderate = async (command: object): Promise<string> => {
    const data = { id: newId(), ...command }
    expect((await moderator.request.post(`/api/boards/${id}/commands`, { data })).ok()).toBe(true)
    return data.id
  }
  await moderate({ type: 'change-settings', settings: { notesHidden: true, chathamHouse: true, votesNamed: true } })
  const topicId = await moderate({ type: 'propose', title: 'Layoffs' })
  await signInAs(page, 'member')
  await page.goto(`/events/${slug}/board`)
  await expect(page.getByText('Chatham House: share what was said')).toBeVisible()
  await expect(page.getByLabel('What should we talk about?')).toBeVisible()
  await expect(page.getByText(/Post anonymously|shown with names/)).toHaveCount(0)

  await moderate({ type: 'set-phase', phase: 'discussing' })
  await moderate({ type: 'start-topic', topicId })
  await moderate({ type: 'add-line', topicId, kind: 'note', text: 'Half of my team has to go' })
  await expect(page.getByText('The notes are private, so ask someone')).toBeVisible()
  await expect(page.getByText('Half of my team')).toHaveCount(0)

  const visitor = await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage()
  await visitor.goto(`/events/${slug}/board`)
  await expect(visitor.getByText('These notes are only for people who take part')).toBeVisible()
  await expect(visitor.getByText('Half of my team')).toHaveCount(0)
  await joinBoardAs(visitor, 'Zoë')

  await test.step('one press lets in all who wait', async () => {
    await moderator.goto(`/events/${slug}/board`)
    const waiting = moderator.getByRole('region', { name: 'Waiting to read the notes' })
    await expect(waiting.getByRole('listitem')).toHaveCount(2)
    await waiting.getByRole('button', { name: 'Let all in' }).click()
    for (const one of [page, visitor]) await expect(one.getByText('Half of my team')).toBeVisible()
    await expect(waiting).toBeHidden()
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
    await wall.goto(`/events/${slug}/board/screen`)
    await expect(shown).toHaveText(/\/b\/\w{6}$/)
  })

  await test.step('the link opens the notes to a newcomer, and to an onlooker of the closed board', async () => {
    const { pathname, hash } = new URL((await moderator.locator('a.invite-address').getAttribute('href')) ?? '')
    const [newcomer, onlooker] = [
      await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage(),
      await (await browser.newContext({ baseURL: baseURL ?? '' })).newPage(),
    ]
    await newcomer.goto(pathname + hash)
    await joinBoardAs(newcomer, 'Yan')
    await expect(newcomer.getByText('Half of my team')).toBeVisible()
    await expect(newcomer).toHaveURL(/\/board$/)

    await onlooker.request.post(`/api/boards/${id}/participants`, { data: { id: newId(), name: 'x' } })
    await moderate({ type: 'set-phase', phase: 'closed' })
    await onlooker.goto(pathname)
    await expect(onlooker.getByText('The notes are private, so ask someone')).toBeVisible()
    await onlooker.goto(pathname + hash)
    await expect(onlooker.getByText('Half of my team')).toBeAttached()
    await Promise.all([newcomer.context().close(), onlooker.context().close()])
  })

  await visitor.context().close()
  await moderator.context().close()
})
