import { expect, type Page } from '@playwright/test'
import { paths } from '#lib/paths'
import { secondThursdayOf, startCommunity } from '#tests/e2e/evening/community'
import { expectToSee, keepScreen, tap, typeInto } from '#tests/e2e/evening/in-sight'
import { button, expectToRead, press, propose, untilSaved, type WithLaptop } from '#tests/e2e/evening/people'
import { type Evening, test } from '#tests/e2e/evening/setup'
import { answerField, choosePhase } from '#tests/e2e/support/board-page'
import { eventIdOf, expectDraft } from '#tests/e2e/support/notes-draft'
import { findings } from '#tests/e2e/support/screen'
import { youngReadme } from '#tests/e2e/support/young-community'
import { joinBoardAs } from '#tests/support/browser/guest'

// A community's first weeks. Its pages are emptier than the sample's, like those of most real sites.

const sectionOf = (page: Page, name: string) => page.locator('section', { has: page.getByRole('heading', { name }) })

async function checkLooks(page: Page, name: string) {
  expect(await findings(page)).toEqual([])
  await keepScreen(page, name)
}

async function expectTitlesAtOneHeight(page: Page) {
  const tops: (number | undefined)[] = []
  for (const address of [paths.events(), paths.allNotes(), paths.resources()]) {
    await page.goto(address)
    tops.push((await page.getByRole('heading', { level: 1 }).boundingBox())?.y)
  }
  expect(tops).toEqual(Array(3).fill(Number(tops[0])))
}

test('a young community’s site speaks with its own words', async ({ evening }) => {
  const olga = await evening.withLaptop('Olga')
  const { laptop } = olga
  const visitor = await evening.aPhone()
  const main = visitor.getByRole('main')

  await test.step('on day one, home has the name, the host and a way to be invited', async () => {
    await startCommunity(evening.site, olga)
    await visitor.goto('/next')
    expect(new URL(visitor.url()).pathname).toBe(paths.home())

    await expect(main.getByRole('heading', { level: 1 })).toHaveText('Systems Club')
    await expect(main.getByRole('heading', { level: 2 })).toHaveText(['Be the first to know', 'How it works'])
    await expectToRead(visitor, 'Hosted by Olga · No date yet')
    await expect(main.locator('.button-primary')).toHaveText(['Invite me'])
    await checkLooks(visitor, 'young 1 day one')
  })

  await test.step('Events, Notes and Library start their titles at one height while they are empty', async () => {
    for (const device of [visitor, laptop]) await expectTitlesAtOneHeight(device)
  })

  await test.step('its README fills the home page', async () => {
    await laptop.goto(paths.organizeImport())
    const upload = laptop.getByLabel('Upload a file')
    await expect(upload).toBeEnabled()
    await upload.setInputFiles({ name: 'README.md', mimeType: 'text/plain', buffer: Buffer.from(youngReadme) })
    await laptop.getByRole('button', { name: 'Import', exact: true }).click()
    await expectToRead(laptop, /^Imported/)

    await visitor.goto(paths.home())
    const lead = main.getByText('Do you look after a database that other people depend on?', { exact: true })
    await expect(lead).toBeInViewport({ ratio: 1 })
    await expect(button(main, 'Invite me')).toBeInViewport({ ratio: 1 })
    await expect(sectionOf(visitor, 'Popular topics').getByRole('listitem')).toHaveCount(4)
    await expect(sectionOf(visitor, 'Who runs this')).toContainText('ferry company')
    await expect(sectionOf(visitor, 'Join in')).toContainText('croissants')
    await expect(main.locator('.button-primary')).toHaveText(['Invite me'])
    await checkLooks(visitor, 'young 2 no event')
  })

  await test.step('rough notes are quoted, and an event without notes keeps its link', async () => {
    await visitor.goto(paths.allNotes(1))
    await expectToRead(visitor, 'one long report held up replay for an hour')
    await expectToRead(visitor, 'fewer connections were faster, surprisingly')
    await expect(main.locator('.notes-list-latest a[href^="/events/"]')).toHaveCount(2)
    await expect(main).not.toContainText(/no notes|Notes aren’t up yet/)
    await checkLooks(visitor, 'young 3 notes')

    await press(main, /#03/)
    await expect(button(main, /^Its page/)).toHaveAttribute('href', 'https://lu.ma/example-breakfast-03')
    await expect(main).not.toContainText('not recorded')
  })

  await test.step('the three titles are still at one height', async () => {
    for (const device of [visitor, laptop]) await expectTitlesAtOneHeight(device)
  })

  await test.step('the library starts with its books', async () => {
    await visitor.goto(paths.resources())
    await expect(sectionOf(visitor, 'Start here')).toContainText('Tables That Last')
    await checkLooks(visitor, 'young 4 library')
  })

  await test.step('with more than a dozen links, it shows a few of each type', async () => {
    for (let number = 1; number <= 11; number++) {
      const data = { title: `Tool ${number}`, kind: 'tool', url: `https://example.org/tool-${number}` }
      await expect(await laptop.request.post('/api/organize/resources', { data })).toBeOK()
    }

    await visitor.reload()
    const list = main.getByRole('region', { name: '13 entries' })
    await expect(list.getByRole('heading', { level: 3 })).toHaveText(['Books', 'Tools'])
    await expect(list.getByRole('listitem')).toHaveCount(5)
    await checkLooks(visitor, 'young 4 library by type')

    await press(list, 'All 11 tools')
    await expect(main.getByRole('heading', { level: 3 })).toHaveCount(11)
  })

  await test.step('its call leads Get involved, where the organizer can edit it', async () => {
    await visitor.goto(paths.getInvolved())
    await expect(main).toContainText(/Get involved\s*Speakers should have restored.*Offer to volunteer/s)
    await checkLooks(visitor, 'young 5 get involved')

    await laptop.goto(paths.getInvolved())
    await press(laptop, 'Edit')
    await expect(laptop.locator('textarea[name=call]')).toBeFocused()
  })

  await test.step('an event without topics offers ideas, which only fill in the form', async () => {
    await laptop.goto('/organize/events/new')
    await laptop.getByLabel('Title').fill('Breakfast #04')
    await laptop.getByLabel('Date').fill(secondThursdayOf('01'))
    await laptop.getByLabel('Start', { exact: true }).fill('08:00')
    await laptop.getByLabel('End', { exact: true }).fill('09:00')
    await laptop.getByLabel('Format').selectOption('Online')
    await press(laptop, 'Save draft')
    await press(laptop, 'Publish without a link')
    await expectToRead(laptop, /^Published/)
    await expect(button(laptop, 'Practice first')).toHaveAttribute('href', paths.practiceBoard())
    await checkLooks(laptop, 'young 6 event in Organize')

    await visitor.goto('/next')
    await expect(visitor).toHaveURL(/\/events\/./)
    await visitor.goto(paths.home())
    await expectToRead(visitor, 'Hosted by Olga')
    await expect(button(main, 'Save a seat')).toBeInViewport({ ratio: 1 })
    await expect(button(main, 'Try a live board')).toBeHidden()
    await checkLooks(visitor, 'young 6 event')

    await press(sectionOf(visitor, 'What should we talk about?'), /^Backups/)
    await expect(visitor.getByLabel('What should we talk about?')).toHaveValue('Backups & "restores"')
    expect(await evening.site.rows('SELECT title FROM "Topic"')).toEqual([])
  })

  const three = { evening, olga, ana: visitor, bo: await evening.aPhone(), boardPath: new URL(visitor.url()).pathname }
  await test.step('three people vote on two topics, and answer for the first', () => meetAsThree(three))
  await test.step('Olga shuts her laptop, and has the draft next morning', () => forgetToClose(three))
  await test.step('she reopens the board, and closes it on the page of the notes', () => closeOnNotesPage(three))
  await test.step('Home leads her to the next event, which starts as a copy', async () => {
    await laptop.goto(paths.organize())
    await expect(laptop.getByRole('main').locator('.button-primary')).toHaveText(['Plan the next one'])
    await press(laptop, 'Plan the next one')
    await expectToRead(laptop, /^Copy of /)
    await laptop.getByLabel('Date').fill('2098-03-13')
    await press(laptop, 'Save draft')
    await expectToRead(laptop, 'This is a draft.')

    // To do doesn't repeat the card's button.
    await press(laptop, 'Home')
    await expect(laptop.getByRole('link', { name: 'Finish the draft' })).toHaveClass(/button-primary/)
  })
})

/** Ana proposes, votes and writes. Bo only listens until the next morning. */
type Three = { evening: Evening; olga: WithLaptop; ana: Page; bo: Page; boardPath: string }

const onEventDay = (time: string) => new Date(`${secondThursdayOf('01')}T${time}Z`)
const [backups, replicas] = ['Backups & "restores"', 'How far may a replica lag?']

async function meetAsThree({ evening, olga: { laptop }, ana, bo, boardPath }: Three) {
  await evening.clock.jumpTo(onEventDay('08:05'))
  for (const [name, phone] of Object.entries({ Ana: ana, Bo: bo })) {
    await phone.goto(boardPath)
    await joinBoardAs(phone, name)
  }
  for (const topic of [backups, replicas]) await untilSaved(ana, () => propose(ana, topic))

  await laptop.goto(boardPath)
  await untilSaved(laptop, () => press(laptop, 'Let all in'))
  await untilSaved(laptop, () => press(laptop, 'Start voting'))
  await expectToSee(ana, 'Pick your favorites')
  for (const topic of [backups, replicas]) await press(ana, `Vote for ${topic}`)
  await expectToRead(laptop, '1 of 3 done')
  await untilSaved(laptop, () => press(laptop, `Vote for ${backups}`))

  await press(laptop, 'Start the discussion')
  await untilSaved(laptop, () => press(laptop, 'Next topic'))
  await tap(ana, 'Answer')
  await ana.keyboard.type('Restore one every Friday.')
  await checkLooks(ana, 'young 7 answer')
  await untilSaved(ana, () => tap(ana, 'Add'))
  await expectToSee(bo, 'Restore one every Friday.')
}

async function forgetToClose({ evening, olga, ana, bo, boardPath }: Three) {
  const eventId = await eventIdOf(olga.laptop)
  for (const device of [olga.laptop, ana, bo]) await device.goto('about:blank')

  await evening.clock.jumpTo(new Date(+onEventDay('07:00') + 86_400_000))
  await olga.mail(/^Draft of the notes/)
  await expectDraft(olga.laptop, eventId).toMatch(/Restore one every Friday.*replica lag\?\s+\*1 vote, 5 minutes/s)

  await bo.goto(boardPath)
  await tap(bo, 'Skip')
  await expect(answerField(bo)).toHaveAccessibleName(`What should we remember? ${replicas}`)
  await checkLooks(bo, 'young 8 next morning')
  await typeInto(answerField(bo), 'No more than users would notice.')
  await untilSaved(bo, () => tap(bo, 'Add'))
  await expectDraft(olga.laptop, eventId).toContain('No more than users would notice.')
}

async function closeOnNotesPage({ olga: { laptop }, bo, boardPath }: Three) {
  await laptop.goto(boardPath)
  const eventId = await eventIdOf(laptop)
  await untilSaved(laptop, () => choosePhase(laptop, 'Reopen the board'))
  await expectDraft(laptop, eventId).toBe('')

  await laptop.goto(paths.organizeNotes(eventId))
  await checkLooks(laptop, 'young 9 notes wait for the board')
  await press(laptop, 'Close the board')
  await expect(laptop.getByRole('article')).toContainText(/No more than users would notice/)
  await expectToRead(bo, 'What’s your takeaway?')
}
