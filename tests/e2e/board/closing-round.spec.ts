import { expect, type Page } from '@playwright/test'
import { expectInSight, keepScreen } from '#tests/e2e/evening/in-sight'
import { untilSaved } from '#tests/e2e/evening/people'
import { openMore } from '#tests/e2e/support/board-page'
import { expectDraft, openNotesEditor, publishFromReview } from '#tests/e2e/support/notes-draft'
import { button, phone } from '#tests/e2e/support/screen'
import type { ApiBoard, ApiGuest } from '#tests/support/board/api-board'
import { roomNames, roomTopics } from '#tests/support/board/full-room'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { inMinutes } from '#tests/support/community/meeting'
import { freshAddress, signInAs, signInByMail } from '#tests/support/sites/site'
import { open, openAs, test } from './boards.ts'

const takeaways = [
  'Run the failover on a Tuesday morning, with everyone watching.',
  'We aren’t the only ones.',
  'An alert that no one trusts is worse than none, so I’m deleting half of ours and asking the people on call which ones they would miss.',
  'Read https://example.org/papers/metastable-failures-in-distributed-systems',
  'Jitter <b>everything</b>',
]

/** Discusses the topics one after the other, each with up to three notes, and closes the board. */
async function discussAndClose(board: ApiBoard, topicIds: string[]): Promise<void> {
  await board.setPhase('discussing')
  for (const [at, topicId] of topicIds.entries()) {
    const timeboxId = await board.moderate({ type: 'start-topic', topicId })
    for (const [nth, kind] of ['takeaway', 'decision', 'action'].slice(0, 1 + (at % 3)).entries())
      await board.moderate({ type: 'add-line', topicId, kind, text: `Next: ${roomTopics[10 + at + nth]}` })
    await board.moderate({ type: 'finish-topic', timeboxId })
  }
  await board.setPhase('closed')
}

async function expectAccessibleInBothThemes(page: Page): Promise<void> {
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' })
  expect(await axeFindings(page, ['color-contrast'])).toEqual([])
  await page.emulateMedia({ colorScheme: 'light' })
  expect(await axeFindings(page)).toEqual([])
}

test('a full room ends its hour with a closing round', async ({ page, aBoard, aClient }) => {
  const board = await aBoard('Coffee in a full room', inMinutes(0))
  const others: ApiGuest[] = []
  for (const name of roomNames.slice(1, 16)) others.push(await board.join(await aClient(), name))
  await board.join(page.request, 'Gus')
  const topicIds: string[] = []
  for (const title of roomTopics) topicIds.push(await board.moderate({ type: 'propose', title }))
  await discussAndClose(board, topicIds.slice(0, 4))

  await page.setViewportSize(phone)
  await open(page, board.url)
  const field = page.getByLabel('What’s your takeaway?')
  await expect(field).toBeInViewport()

  await test.step('a rating sends no text, and the note says so', async () => {
    await field.fill('Test the backups')
    await untilSaved(page, () => page.getByRole('radio', { name: '4 of 5' }).check())
    await expectInSight(page.locator('.takeaway-note').getByText('Not added yet'))
  })

  await test.step('a double click adds a takeaway once, which waits for a connection', async () => {
    await page.context().setOffline(true)
    await button(page, 'Add').dblclick()
    await expect(page.getByRole('listitem').filter({ hasText: 'Test the backups' })).toContainText(
      'Waiting for a connection',
    )
    await expect(field).toBeHidden()

    await page.context().setOffline(false)
    await expect(page.getByText('Waiting for a connection')).toBeHidden()
    await expect.poll(board.read).toMatchObject({ closing: [{ text: 'Test the backups' }] })
    await expect(page.getByRole('region', { name: 'Not saved' })).toBeHidden()
  })

  await test.step('everyone’s takeaways fit a guest’s phone', async () => {
    await Promise.all(
      others.map(({ send }, at) => send({ type: 'set-takeaway', text: takeaways[at % takeaways.length] })),
    )
    const { id: targetId } = (await board.read()).closing.find(({ text }: { text: string }) => text === takeaways[1])
    await board.moderate({ type: 'hide', what: 'line', targetId })
    await expect(page.getByText('Hidden by a moderator')).toBeVisible()
    await expect(page.getByRole('radio', { name: '4 of 5' })).toBeInViewport()
    await expectAccessibleInBothThemes(page)
    await page.setViewportSize({ width: 320, height: 664 })
    expect(await sidewaysFindings(page)).toEqual([])
  })

  await test.step('a moderator reads them on a laptop', async () => {
    await page.context().clearCookies()
    await page.setViewportSize({ width: 1280, height: 720 })
    await openAs('moderator', page, board)
    await expect(page.getByRole('region', { name: 'Closing round' }).getByRole('listitem')).toHaveCount(16)
    await expectAccessibleInBothThemes(page)
  })
})

test('publishing the notes ends the closing round for onlookers, and later takeaways go to the editor', async ({
  page,
  aBoard,
  aDevice,
}) => {
  const board = await aBoard('Coffee with notes', inMinutes(0))
  const onlooker = await aDevice({ viewport: phone })
  const gus = await board.join(onlooker.request, 'Gus')
  await discussAndClose(board, [await board.moderate({ type: 'propose', title: 'Backups' })])
  await gus.send({ type: 'set-takeaway', text: 'Restore one every month' })
  await board.moderate({ type: 'set-takeaway', text: 'Ask early' })
  await signInAs(page, 'organizer')
  await expectDraft(page, board.id).toContain('Ask early')

  await test.step('a guest who has only typed a name keeps just their own takeaway', async () => {
    await open(onlooker, board.url)
    const round = onlooker.getByRole('listitem')
    await expect(round.filter({ hasText: 'Ask early' })).toHaveCount(1)

    await page.goto(`/organize/events/${board.id}/notes`)
    await publishFromReview(page)
    await expect(page.getByText('Published. Everyone can read them now.')).toBeVisible()

    await expect(round.filter({ hasText: 'Ask early' })).toHaveCount(0)
    await expect(onlooker.getByRole('link', { name: 'Read notes' })).toBeVisible()
    await expect(onlooker.getByText('The notes are private, so ask a moderator')).toHaveCount(0)
    await keepScreen(onlooker, 'an onlooker has their own takeaway')
  })

  await test.step('taking it back removes it from the published notes', async () => {
    const sheet = await openMore(onlooker, 'Restore one every month')
    await expect(sheet).toContainText('It also goes from the published notes')
    await button(sheet, 'Take back').click()
    await expectDraft(page, board.id).not.toContain('Restore one every month')
    await onlooker.goto('about:blank')
  })

  await test.step('the editor adds the later items, and what is cut before the save stays cut', async () => {
    await board.moderate({ type: 'let-in', participantIds: [gus.id] })
    await gus.send({ type: 'set-takeaway', text: 'A late thought' })
    await board.moderate({ type: 'add-topic-takeaway', topicId: (await board.read()).topics[0].id, text: 'Too late' })
    await page.reload()
    await page.getByRole('link', { name: 'Add from the board: 2 items' }).click()
    await expect(page.locator('.cm-editor')).toBeVisible()

    await button(page, 'Add all').click()
    const text = page.locator('[name="markdown"]')
    await expect(text).toHaveValue(/Too late.*A late thought|A late thought.*Too late/s)
    await page.getByLabel('Notes', { exact: true }).fill((await text.inputValue()).replace('- Too late', ''))
    await button(page, 'Save').click()
    await expectDraft(page, board.id).toMatch(/^(?!.*Too late).*## Takeaways\n\n- Ask early\n- A late thought/s)

    await openNotesEditor(page)
    await expect(page.getByText('Left out')).toBeVisible()
    await expect(page.getByText('More from the board')).toBeHidden()
  })
})

test('a member brings their topic that wasn’t reached to the next board', async ({ page, aBoard }) => {
  const earlier = await aBoard('The hour before', inMinutes(0))
  await signInByMail(page.request, freshAddress('vera'), 'Vera')
  await earlier.send(page.request, { type: 'propose', title: 'For another hour' })
  await discussAndClose(earlier, [await earlier.moderate({ type: 'propose', title: 'Queues' })])

  // Topics are offered for a year.
  const startsAt = new Date(Date.now() + 50 * 86_400_000)
  const next = await aBoard('The hour after that', { startsAt, endsAt: new Date(+startsAt + 3_600_000) })
  await open(page, next.url)
  await button(page, 'Bring back For another hour').click()

  await expect(page.getByRole('heading', { name: 'For another hour' })).toBeVisible()
  await expect(await openMore(page, 'For another hour')).toContainText(/Proposed (by .?Vera.? )?on \w+ \d/)
})
