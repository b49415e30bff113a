import { type APIRequestContext, expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { keepScreen } from '#tests/e2e/evening/in-sight'
import { chooseInMore, choosePhase, openMore } from '#tests/e2e/support/board-page'
import { test } from '#tests/e2e/support/browser'
import { openNotesEditor, publishFromReview } from '#tests/e2e/support/notes-draft'
import { roomNames, roomTopics } from '#tests/support/board/full-room'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting } from '#tests/support/database/dump'
import { signInAs, unfold } from '#tests/support/sites/site'

const takeaways = [
  'Run the failover on a Tuesday morning, with everyone watching.',
  'We aren’t the only ones.',
  'An alert that no one trusts is worse than none, so I’m deleting half of ours and asking the people on call which ones they would miss.',
  'Read https://example.org/papers/metastable-failures-in-distributed-systems',
  'Jitter <b>everything</b>',
]

test('a full room ends its hour with a closing round', async ({ page, browser, playwright, baseURL }) => {
  const startsAt = new Date(Date.now() - 600_000)
  const title = `Coffee in a full room ${newId().slice(0, 8)}`
  const { id, slug } = await aMeeting(title, { startsAt, endsAt: new Date(+startsAt + 3_600_000) })
  const post = async (from: APIRequestContext, body: object, path = 'commands'): Promise<string> => {
    const data = { id: newId(), ...body }
    const response = await from.post(`/api/boards/${id}/${path}`, { data })
    expect(response.ok(), await response.text()).toBe(true)
    return data.id
  }
  await signInAs(page, 'organizer')
  const moderate = (command: object) => post(page.request, command)
  const phone = await (
    await browser.newContext({ baseURL: baseURL ?? '', viewport: { width: 390, height: 664 } })
  ).newPage()
  const others = await Promise.all(
    roomNames.slice(1, 16).map(() => playwright.request.newContext({ baseURL: baseURL ?? '' })),
  )
  for (const [at, from] of [phone.request, ...others].entries())
    await post(from, { name: roomNames[at] }, 'participants')
  const topics: string[] = []
  for (const topic of roomTopics) topics.push(await moderate({ type: 'propose', title: topic }))
  for (const topicId of topics.slice(0, 3)) await post(phone.request, { type: 'vote', topicId })
  await Promise.all([page.goto(`/events/${slug}/board`), phone.goto(`/events/${slug}/board`)])
  const field = phone.getByLabel('What’s your takeaway?')
  const round = page.getByRole('region', { name: 'Closing round' })

  await test.step('an early voter is done once voting starts', async () => {
    await moderate({ type: 'set-phase', phase: 'voting' })
    await expect(page.getByText(/^1 of \d+ done$/)).toBeVisible()
  })

  await moderate({ type: 'set-phase', phase: 'discussing' })
  for (const [at, topicId] of topics.slice(0, 4).entries()) {
    const timeboxId = await moderate({ type: 'start-topic', topicId })
    for (const [nth, kind] of ['takeaway', 'decision', 'action'].slice(0, 1 + (at % 3)).entries())
      await moderate({ type: 'add-line', topicId, kind, text: `Next: ${roomTopics[10 + at + nth]}` })
    await moderate({ type: 'finish-topic', timeboxId })
  }
  await choosePhase(page, 'Closing round…')
  await page.getByRole('button', { name: 'Start closing round' }).click()
  await expect(field).toBeInViewport()

  await test.step('a takeaway survives a reload and a lost connection, and can be changed', async () => {
    await field.fill('Test the backups')
    await phone.reload()
    await expect(field).toHaveValue('Test the backups')
    await phone.context().setOffline(true)
    await field.press('Enter')
    await expect(phone.getByRole('listitem').filter({ hasText: 'Test the backups' })).toContainText(
      'Waiting for a connection',
    )
    await expect(field).toBeHidden()
    await phone.context().setOffline(false)
    await expect(phone.getByText('Waiting for a connection')).toBeHidden()
    await expect(round.getByRole('listitem')).toContainText(['Test the backups'])
    await chooseInMore(phone, 'Test the backups', 'Edit your takeaway')
    await expect(field).toBeFocused()
    await field.fill('Restore a backup every month')
    await phone.getByRole('button', { name: 'Save takeaway' }).click()
    await expect(round.getByRole('listitem')).toContainText(['Restore a backup every month'])
    await expect(phone.getByRole('button', { name: 'More for Restore a backup every month' })).toBeFocused()
  })

  await test.step('everyone adds one, and a moderator hides one', async () => {
    for (const [at, from] of others.entries())
      await post(from, { type: 'set-takeaway', text: at === 2 ? 'A rude word' : takeaways[at % takeaways.length] })
    await chooseInMore(page, 'A rude word', 'Hide A rude word')
    await expect(phone.getByText('Hidden by a moderator')).toBeVisible()
    await expect(round.getByRole('listitem')).toHaveCount(16)
    await expect(phone.getByRole('radio', { name: '4 of 5' })).toBeInViewport()
    for (const one of [page, phone])
      for (const colorScheme of ['dark', 'light'] as const) {
        await one.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
        expect(await axeFindings(one)).toEqual([])
      }
    await phone.setViewportSize({ width: 320, height: 664 })
    expect(await sidewaysFindings(phone)).toEqual([])
  })

  await test.step('the event is no longer live or next', async () => {
    await page.goto(`/organize/events/${id}`)
    await expect(page.getByText('Share what you learned.')).toBeVisible()
    await expect(page.getByText('Live now')).toBeHidden()
    await page.goto(`/organize/events?q=${encodeURIComponent(title)}`)
    await expect(page.getByRole('table', { name: 'Past events' })).toContainText('Notes not up yet')
  })

  await test.step('the draft has the takeaways, and later ones are offered to its editor', async () => {
    const draft = async () =>
      (await (await page.request.get(`/api/organize/events/${id}/notes`)).json()).notes?.markdown
    await expect
      .poll(draft)
      .toMatch(/^(?!.*rude).*## Takeaways\n\n- Restore a backup every month(?:\n- [^\n]+){14}\n\n/s)
    await page.goto(`/organize/events/${id}/notes?edit=1`)
    await unfold(page, 'Attendance')
    await expect(page.getByLabel('People who came')).toHaveAccessibleDescription(/we use our own count: 17\./)
    await page.getByLabel('People who came').fill('18')
    await page.getByRole('button', { name: 'Save draft' }).click()
    await expect(page.getByText('Saved.', { exact: true })).toBeVisible()

    // A sentence is taken back while the review is open.
    const { lines } = await (await page.request.get(`/api/boards/${id}`)).json()
    await moderate({ type: 'remove-line', lineId: lines[0].id })
    await publishFromReview(page)
    await expect(page.getByText(/^Nothing was published or shared just now: these notes have/)).toBeInViewport()
    await expect(page.getByText('Hidden or taken back on the board:')).toContainText(lines[0].text)
    expect((await phone.request.get(`/notes/${slug}`)).status()).toBe(404)
    await keepScreen(page, 'a withdrawn sentence stops publishing')

    await page.getByRole('button', { name: 'Remove from the notes' }).click()
    await expect(page.getByText('Removed from the notes.')).toBeVisible()
    expect(await draft()).not.toContain(lines[0].text)
    const othersTakeaway = phone.getByRole('listitem').filter({ hasText: String(takeaways[0]) })
    await expect(othersTakeaway).not.toHaveCount(0)
    await publishFromReview(page)
    await expect(page.getByText('Published. Everyone can read them now.')).toBeVisible()

    // Publishing has made the board's notes private, and this guest has only typed a name.
    await expect(othersTakeaway).toHaveCount(0)
    await expect(phone.getByRole('link', { name: 'Read notes' })).toBeVisible()
    await expect(phone.getByText('The notes are private, so ask someone')).toHaveCount(0)
    await keepScreen(phone, 'an onlooker has their own takeaway')
    const sheet = await openMore(phone, 'Restore a backup every month')
    await expect(sheet).toContainText('This also leaves the published notes')
    await sheet.getByRole('button', { name: 'Take back' }).click()
    await expect.poll(draft).not.toContain('Restore a backup every month')
    const { me } = await (await phone.request.get(`/api/boards/${id}`)).json()
    await moderate({ type: 'let-in', participantIds: [me.id] })
    await phone.getByRole('button', { name: /^One sentence on “.The whole hour/ }).click()
    await expect(field).toHaveValue('')
    await field.fill('A late thought')
    await phone.getByRole('button', { name: 'Add', exact: true }).click()
    await expect.poll(async () => (await page.request.get(`/api/boards/${id}`)).text()).toContain('A late thought')
    await page.reload()
    await page.getByRole('link', { name: 'Add from the board: 1 item' }).click()
    await expect(page.locator('.cm-editor')).toBeVisible()
    await expect(page.getByText('Not in these notes: 1 takeaway.')).toBeVisible()
    await expect(page.getByLabel('People who came')).toHaveValue('18')
    await page.getByRole('button', { name: /^Add ?: A late thought/ }).click()
    await expect(page.getByText('It’s all in your text. Save to keep it.')).toBeVisible()
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await expect.poll(draft).toMatch(/## Takeaways\n(?:\n- [^\n]+)+\n- A late thought\n/)
    await openNotesEditor(page)
    await expect(page.getByText('More from the board')).toBeHidden()
  })

  await test.step('Add all brings back nothing that was cut', async () => {
    const text = page.locator('[name="markdown"]')
    await page.getByLabel('Notes', { exact: true }).fill((await text.inputValue()).replace('- A late thought', ''))
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await openNotesEditor(page)
    await expect(page.getByText('Left out')).toBeVisible()
    await moderate({ type: 'set-takeaway', text: 'An even later thought' })
    await page.reload()

    await expect(page.getByRole('button', { name: /A late thought/ })).toBeHidden()
    await page.getByRole('button', { name: 'Add all' }).click()
    await expect(text).toHaveValue(/^(?!.*A late thought).*An even later thought/s)

    await page.getByText('Left out').click()
    await page.getByRole('button', { name: /^Add ?: A late thought/ }).click()
    await expect(text).toHaveValue(/A late thought/)
  })

  await test.step('what is added and cut before a save stays cut', async () => {
    const typed = await page.locator('[name="markdown"]').inputValue()
    await page.getByLabel('Notes', { exact: true }).fill(typed.replace('- An even later thought', ''))
    await expect(page.getByText('More from the board')).toBeHidden()

    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await expect
      .poll(async () => (await page.request.get(`/api/organize/events/${id}/notes`)).text())
      .toContain('A late thought')
    await openNotesEditor(page)
    await expect(page.getByText('Left out')).toBeVisible()
    await expect(page.getByText('More from the board')).toBeHidden()
  })
  await Promise.all([phone.context().close(), ...others.map((one) => one.dispose())])
})
