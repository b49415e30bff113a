import { expect } from '@playwright/test'
import { expectInSight } from '#tests/e2e/evening/in-sight'
import { untilSaved } from '#tests/e2e/evening/people'
import { answerField, chooseInMore } from '#tests/e2e/support/board-page'
import { button, phone } from '#tests/e2e/support/screen'
import { joinBoardAs } from '#tests/support/browser/guest'
import { laptop, open, openAs, test } from './boards.ts'

// Where the focus goes, and what stays in sight, while the board changes under someone's hands.

test('a visitor’s first vote asks for the name on the way, and the focus follows to the topic and its thumbs', async ({
  page,
  board,
}) => {
  await open(page, `${board.url}#topic-${board.topicId}`)
  await expect(button(page, 'Vote for Tea')).toBeFocused()
  await page.keyboard.press('Enter')
  await joinBoardAs(page.getByRole('dialog', { name: 'Join to vote' }), 'Vera')

  await expect.poll(() => board.read(page.request)).toMatchObject({ me: { name: 'Vera', votes: [board.topicId] } })
  await expect(button(page, 'Voted. Take back your vote for Tea')).toBeFocused()

  const timeboxId = await board.discuss()
  await expect(page.locator('.stage-note').getByRole('heading', { name: 'Tea' })).toBeFocused()

  await test.step('the thumbs are one Tab away when their vote opens', async () => {
    await button(page, 'Menu').focus()

    await board.moderate({ type: 'end-timebox', timeboxId })
    await expect(page.getByRole('heading', { name: '3 more minutes?' })).toBeFocused()
    await page.keyboard.press('Tab')
    await expect(button(page, 'Thumb up: more time')).toBeFocused()
  })
})

test('a moderator goes on with a note after pressing a button, and sees where it was saved', async ({
  page,
  board,
}) => {
  await board.discuss()
  await openAs('moderator', page, board)
  await page.getByLabel('Add a note to Tea').fill('We agreed th')
  await button(page, 'Next topic').click()
  await expect(page.locator('#stage')).toHaveText('Naps')

  await page.keyboard.type('at green wins\n')
  await expect(page.getByText(/^Your note is saved under “.Tea.”/)).toBeVisible()
  expect(await board.read()).toMatchObject({
    current: { topicId: board.nextId },
    lines: [{ topicId: board.topicId, kind: 'note', text: 'We agreed that green wins' }],
  })
})

for (const viewport of [laptop, phone])
  test(`at ${viewport.width} px, a begun answer keeps its topic and the focus whatever the room does`, async ({
    page,
    board,
  }) => {
    const { topicId, nextId, moderate } = board
    await moderate({ type: 'finish-topic', timeboxId: await board.discuss() })
    await page.setViewportSize(viewport)
    await openAs('guest', page, board)
    const stage = page.locator('#stage')
    await answerField(page).click()

    async function expectToGoOn(words: string): Promise<void> {
      await expect(answerField(page)).toHaveAccessibleName('What should we remember? Tea')
      await expect(answerField(page)).toBeFocused()
      await expectInSight(answerField(page))
      await page.keyboard.type(words)
    }

    await moderate({ type: 'add-line', topicId, kind: 'takeaway', text: 'Black wins' })
    const timeboxId = await moderate({ type: 'start-topic', topicId: nextId })
    await expect(page.getByText('Discussing now')).toBeAttached()
    await expectToGoOn('Green ')

    await moderate({ type: 'end-timebox', timeboxId })
    for (const thumb of ['Thumb up: more time', 'Thumb down: move on']) await expectInSight(button(page, thumb))
    await expectToGoOn('wins, ')

    const actId = await moderate({ type: 'finish-topic', timeboxId })
    await expect(stage).not.toHaveText('Naps')
    await expectToGoOn('and ')

    await moderate({ type: 'undo', actId })
    await moderate({ type: 'set-phase', phase: 'voting', finishTopicId: nextId })
    await expect(button(page, 'I’m done')).toBeVisible()
    await expectToGoOn('needs ')

    await board.setPhase('closed')
    await expect(page.getByText('About this topic')).toBeVisible()
    await expectToGoOn('no milk')

    await expect(answerField(page)).toHaveValue('Green wins, and needs no milk')
    const add = await button(page, 'Add').boundingBox()
    await button(page, 'Add').click()
    // However late Add is pressed again, Skip isn't there.
    expect((await button(page, 'Skip').boundingBox())?.x).toBeGreaterThan(add ? add.x + add.width : Infinity)
    await expect
      .poll(async () => (await board.read()).lines)
      .toMatchObject([
        { topicId, kind: 'takeaway', text: 'Black wins' },
        { topicId, kind: 'takeaway', text: 'Green wins, and needs no milk' },
      ])
  })

test('an action that is being typed keeps the focus through the closing, and joins its topic', async ({
  page,
  board,
}) => {
  await page.setViewportSize(phone)
  await board.discuss()
  await board.join(page.request, 'Gus')
  await open(page, board.url)
  const note = page.getByRole('textbox', { name: /^Add a note to/ })

  await button(page, 'Add a note').click()
  await page.keyboard.type('Buy ')
  await page.getByLabel('Kind of note').selectOption('action')
  await button(page, 'Me').click()
  await note.focus()

  await board.setPhase('closed')
  await expect(page.getByRole('region', { name: /^Finish your note/ })).toBeVisible()
  await expect(note).toBeFocused()
  await expectInSight(note)
  await page.keyboard.type('cups\n')

  await expectInSight(page.getByText(/^Your note is saved under/))
  await expect(page.getByRole('region', { name: 'From the discussion' })).toContainText(/Buy cups\s*\W?Gus/)
})

test('a refused edit leaves its dialog and comes into view, to be copied or sent again', async ({ page, board }) => {
  await page.setViewportSize(phone)
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await board.discuss()
  const gus = await board.join(page.request, 'Gus')
  await gus.send({ type: 'add-line', topicId: board.topicId, kind: 'note', text: 'Black' })
  await open(page, board.url)
  const notSaved = page.getByRole('region', { name: 'Not saved' })
  const json = { code: 'invalid', title: 'That didn’t work.' }
  await page.route('**/commands', (route) => route.fulfill({ status: 422, json }), { times: 1 })

  await chooseInMore(page, 'Black', /^Edit/)
  await page.getByRole('dialog').getByRole('textbox').fill('Black, with milk')
  await button(page, 'Save').click()
  await expect(page.getByRole('dialog')).toBeHidden()
  await expectInSight(notSaved.getByText('Black, with milk'))
  await expect(notSaved).toContainText('That didn’t work.')

  await button(notSaved, 'Copy').click()
  await expect(button(notSaved, 'Copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('Black, with milk')

  await untilSaved(page, () => button(page, 'Try again').click())
  await expect(page.locator('.line')).toContainText(['Black, with milk'])
  await expect(notSaved).toBeHidden()
})
