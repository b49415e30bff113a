import { expect, type Page } from '@playwright/test'
import { toExcel } from '#lib/excel'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { aMeeting } from '#tests/support/database/dump'
import { awaitMail, freshAddress, signInAs } from '#tests/support/sites/site'

test.beforeEach(({ page }) => signInAs(page, 'organizer'))

/** The HTML of a page that shows what was imported. */
const htmlOf = async (page: Page, path: string) => (await page.request.get(path)).text()

test('an organizer uploads a workbook, corrects a column, and imports subscribers', async ({ page }) => {
  const email = freshAddress('imported')
  const rows = [{ Name: 'Acme', Contact: 'Ana Lima', Email: email }, { Name: 'Bo' }]
  const buffer = await toExcel(rows, ['Name', 'Contact', 'Email'], 'People')
  await page.goto(paths.organizeImport())
  await expect(page.getByLabel('Upload a file')).toBeEnabled()
  await page
    .getByLabel('Upload a file')
    .setInputFiles({ name: 'people.xlsx', mimeType: 'application/octet-stream', buffer })
  await expect(page.getByRole('row', { name: 'The email address is missing' })).toContainText('Line 3')
  await page.getByLabel('Name', { exact: true }).selectOption('Contact')
  await expect(page.getByRole('row', { name: email })).toContainText('Ana Lima')
  await page.getByLabel('Nothing else says who is in').check()
  await page.getByRole('group', { name: 'Last row' }).getByLabel('This column doesn’t matter').check()
  await page.getByLabel('Yes, they agreed').check()
  await page.getByLabel('Where is this list from?').fill('Our form')
  await page.getByRole('button', { name: 'Import 1 person' }).click()
  await page.getByRole('link', { name: 'See subscribers' }).click()
  await expect(page.getByRole('row', { name: email })).toContainText(/Ana Lima.*Our form/)
})

test('an organizer says what the values of a column mean', async ({ page }) => {
  const [stays, gone] = [freshAddress('stays'), freshAddress('gone')]
  await page.goto(paths.organizeImport())
  await page
    .getByLabel('Or paste email addresses')
    .fill(`Our list\nName,Email,Tila\nAna Lima,${stays},Tilattu\nBo Berg,${gone},Peruttu`)
  await page.getByRole('button', { name: 'Preview' }).click()
  await expect(page.getByText('Answer for “Tila” above.')).toBeVisible()
  await expect(page.getByRole('button', { name: /^Import/ })).toHaveCount(0)
  await expect(page.getByText('Our list', { exact: true })).toBeVisible()
  await page.getByLabel('This column doesn’t matter').check()
  await expect(page.getByRole('button', { name: 'Import 2 people' })).toBeVisible()
  await page.getByLabel('“Peruttu” 1 person').selectOption('Leave out')
  await page.getByLabel('Yes, they agreed').check()
  await page.getByLabel('Where is this list from?').fill('Our form')
  await page.getByRole('button', { name: 'Import 1 person' }).click()
  await expect(page.getByText('Imported 1 person.')).toBeVisible()
  await expect(page.getByRole('row', { name: stays })).not.toContainText('Left out')
  await expect(page.getByRole('row', { name: gone })).toContainText('Left out')
})

test('an organizer pastes a list with headings and remarks, and decides who is in', async ({ page }) => {
  const [ana, bo, cy] = [freshAddress('ana'), freshAddress('bo'), freshAddress('cy')]
  await page.goto(paths.organizeImport())
  const di = freshAddress('di')
  const list = `Ana - ${ana} - 555 0100\n\nAlumni:\nBo - ${bo}\n\nUnsubscribed:\nCy - ${cy}\n\nNew in May\nDi - ${di}`
  await page.getByLabel('Or paste email addresses').fill(list)
  await page.getByRole('button', { name: 'Preview' }).click()
  await expect(page.getByRole('row')).toContainText([`Ana - ${ana} - 555 0100`, 'Alumni:', bo, 'Unsubscribed:', cy])
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(0)
  await expect(page.getByRole('button', { name: /^Import/ })).toHaveCount(0)

  await page.getByLabel('Tick all').check()
  await expect(page.getByRole('button', { name: 'Import 4 people' })).toBeVisible()
  await page.route(`**${paths.api.import()}`, (route) => route.abort(), { times: 1 })
  await page.getByRole('checkbox', { name: cy }).uncheck()
  await expect(page.getByText('We lost the connection.')).toBeVisible()
  await expect(page.getByRole('button', { name: /^Import/ })).toHaveCount(0)
  await page.getByRole('button', { name: 'Try again' }).click()
  await page.getByLabel('Yes, they agreed').check()
  await page.getByLabel('Where is this list from?').fill('Our notes')
  await page.getByRole('button', { name: 'Import 3 people' }).click()
  await expect(page.getByText('Imported 3 people.')).toBeVisible()
  await expect(page.getByRole('row', { name: bo })).not.toContainText('Left out')
  await expect(page.getByRole('row', { name: cy })).toContainText('Left out')
})

test('an organizer pastes guests and asks them', async ({ page, request }) => {
  const email = freshAddress('asked')
  await page.goto(paths.organizeImport((await aMeeting('Asked first')).id))
  const pasted = page.getByLabel('Or paste email addresses')
  await pasted.fill('Ana Lima')
  await page.getByRole('button', { name: 'Preview' }).click()
  await expect(page.getByText('We found no email addresses.')).toBeVisible()
  await expect(pasted).toHaveValue('Ana Lima')
  await pasted.fill(`Ana Lima <${email}>`)
  await page.getByRole('button', { name: 'Preview' }).click()
  await page.getByLabel('Ask them first').check()
  await page.getByLabel('Where is this list from?').fill('Our form')
  await page.getByLabel('Your message').fill('We moved.')
  await page.getByRole('button', { name: 'Email 1 person now' }).click()
  const mail = await awaitMail(request, email, /You’re invited/)
  expect(mail.text).toMatch(/We moved\..*from “Our form”/s)
})

test('an organizer imports guests and is offered to write to them, also to those who wait', async ({ page }) => {
  const [going, waiting] = [freshAddress('going'), freshAddress('waiting')]
  const { id } = await aMeeting(`Move ${newId().slice(0, 6)}`, { capacity: 1 })
  await page.goto(paths.organizeImport(id))
  await page.getByLabel('Or paste email addresses').fill(`Email,Status\n${waiting},waitlist\n${going},approved`)
  await page.getByRole('button', { name: 'Preview' }).click()
  await page.getByLabel('Nothing else says who is in').check()
  await page.getByLabel('Yes, they agreed').check()
  await page.getByLabel('Where is this list from?').fill('Our old page')
  await page.getByRole('button', { name: 'Import 2 people' }).click()
  await expect(page.getByRole('row', { name: waiting })).toContainText('Waitlist')
  await expect(page.getByRole('link', { name: 'Write to them' })).toHaveAttribute(
    'href',
    new RegExp(`/${id}/messages/[\\w-]+\\?waitlist=1$`),
  )
})

test('an organizer uploads notes and links, answers a question, and leaves a link out', async ({ page }) => {
  const word = `tea${newId().slice(0, 6)}`
  const files = {
    'notes.md': `# Coffee ${word} 02-03-2014\n\nPasscode: 4711\n\n## Water\n\n- **soft** is best`,
    'links.md': `- [Kept ${word}](https://example.org/${word}/1)\n- [Dropped ${word}](https://example.org/${word}/2)`,
  }
  await page.goto(paths.organizeImport())
  await expect(page.getByLabel('Upload a file')).toBeEnabled()
  await page
    .getByLabel('Upload a file')
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    )
  await expect(page.getByRole('heading', { name: 'We found 1 event and 2 resources' })).toBeVisible()
  await page.getByLabel('Does “02-03-2014” begin').selectOption('Day first')
  await page.getByText('1 event', { exact: true }).click()
  await expect(page.getByRole('list', { name: '1 event' })).toContainText('March 2, 2014')
  await page.getByText('Read it').first().click()
  const shown = page.getByRole('list', { name: '1 event' })
  await expect(shown.getByRole('heading', { name: 'Water' })).toBeVisible()
  await expect(shown).toContainText('soft is best')
  await expect(shown).not.toContainText('4711')
  await page.getByText('2 resources', { exact: true }).click()
  await page.getByLabel(`Dropped ${word}`).uncheck()
  await page.getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByText('Imported 1 event and 1 resource.')).toBeVisible()
  expect(await htmlOf(page, `/notes/2014-03-02-coffee-${word}`)).toContain('soft</strong> is best')
})

test('an organizer chooses the place for a set of posts, and is led to the bookmarks’ review', async ({ page }) => {
  const word = `tea${newId().slice(0, 6)}`
  const links = [1, 2].map((at) => `<DT><A HREF="https://example.org/${word}/${at}">Cups ${word} ${at}</A>`)
  const files = [
    ...[1, 2, 3].map((at) => [
      `${at}.md`,
      `---\ntitle: ${word} ${at}\nkiedy: 2013-0${at}-14 18:30\nsala: Mill House\n---\nText.`,
    ]),
    ['b.html', `<!DOCTYPE NETSCAPE-Bookmark-file-1><DL><DT><H3>${word}</H3><DL>${links.join('')}</DL></DL>`],
  ]
  await page.goto(paths.organizeImport())
  await expect(page.getByLabel('Upload a file')).toBeEnabled()
  await page
    .getByLabel('Upload a file')
    .setInputFiles(files.map(([name = '', text = '']) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })))
  await page.getByLabel('*.md').selectOption('Leave out')
  await expect(page.getByRole('heading', { name: 'We found 2 resources' })).toBeVisible()
  await page.getByLabel('*.md').selectOption('Meetings')
  await page.getByText('Day: Field “kiedy”').click()
  await page.getByLabel('Place', { exact: true }).selectOption('field:sala')
  await page.getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByRole('link', { name: 'Review suggestions' })).toHaveAttribute(
    'href',
    paths.organizeSuggestions(),
  )
  expect(await htmlOf(page, `/events/2013-01-14-${word}-1`)).toMatch(/<main.*Mill House.*<\/main>/s)
})

test('an organizer sees mixed files as guessed, chooses a day, and has old links replaced', async ({ page }) => {
  const word = `tea${newId().slice(0, 6)}`
  const files = {
    '2012-05-14.md': `# Coffee ${word} 2011-05-14\n\n[Sign up](https://lu.ma/${word})\n\n## Water\n\n- soft is best`,
    'about.md': `# About\n\nFind us [on Luma](https://lu.ma/${word}-club).`,
    'cups.md': `# Cups ${word}\n\nThin.`,
    'pots.md': `# Pots ${word}\n\nClay.`,
  }
  await page.goto(paths.organizeImport())
  await expect(page.getByLabel('Upload a file')).toBeEnabled()
  await page
    .getByLabel('Upload a file')
    .setInputFiles(
      Object.entries(files).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    )

  const kind = page.getByLabel('*.md')
  await expect(kind.locator(':checked')).toHaveText('As we guessed')
  await kind.selectOption('Library pages')
  await expect(page.getByRole('heading', { name: 'We found 4 pages' })).toBeVisible()
  await kind.selectOption('As we guessed')
  await expect(page.getByRole('heading', { name: 'We found 1 event and 2 pages' })).toBeVisible()

  const replace = page.getByLabel('Link to this site instead')
  const oldLinks = page.getByRole('list', { name: 'Links to your old tools' })
  await expect(replace).toBeChecked()
  await replace.uncheck()
  await expect(oldLinks.getByText('still sends people to the Luma page')).toBeVisible()
  await replace.check()
  await expect(oldLinks.getByText('now links to /events')).toBeVisible()

  await page.getByRole('list', { name: 'Files that name two days' }).getByLabel('2012-05-14.md').selectOption('name')
  await page.getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByText('Imported 1 event and 2 pages.')).toBeVisible()

  const imported = await htmlOf(page, `/events/2012-05-14-coffee-${word}`)
  expect(imported).toMatch(new RegExp(`<h1.*Coffee ${word}.*</h1>`))
  expect(imported).toMatch(new RegExp(`<a [^>]*href="https://lu.ma/${word}"[^>]*>Sign up<`))
})
