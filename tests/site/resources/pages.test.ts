import { expect, it } from 'vitest'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { textOf } from '#tests/support/html'

const [title, address] = ['Clocks that disagree', '/resources/clocks-that-disagree']
const question = 'Whose clock do we believe?'
const text =
  '## One clock\n\nNobody[^1] has it, says [[Distributed systems]], unlike [[Nothing of the kind]].\n\n' +
  '~~~go\nvar now = time.Now()\n~~~\n\n## Many\n\nEach is right.\n\n[^1]: Perhaps one laboratory.'

async function writePage(): Promise<PlainPage> {
  const page = await aPlainPage('organizer')
  deleteAfterTest('Entry', title, 'title')
  await page.goto('/organize/library/entries/new')
  page.fill('Title', title)
  page.fill('Description', 'What time it is, and for whom.')
  page.fill('Text', text)
  page.fill('Questions for the table', question)
  return page
}

it('previews, publishes and unpublishes a page', async () => {
  const [page, reader] = [await writePage(), await aPlainPage()]
  const statusForReaders = async () => (await reader.request.get(address)).status()

  await page.press('Preview')
  expect(page.text('section', 'Preview (not saved)')).toContain('Each is right.')
  expect(page.field('Text').value.replaceAll('\r\n', '\n')).toBe(text)
  expect(await statusForReaders()).toBe(404)

  await page.press('Save and publish')
  expect(page.text()).toContain('Published. Everyone can read it now.')
  expect(await statusForReaders()).toBe(200)

  await page.press('Save and unpublish')
  expect(page.text()).toContain('Unpublished. Only organizers can see it now.')
  expect(await statusForReaders()).toBe(404)
})

it('gives a page’s readers its contents, code, footnotes and links, and its question to propose', async () => {
  await (await writePage()).press('Save and publish')
  const page = await aPlainPage()
  await page.goto('/resources?kind=page')
  await page.follow(title)
  expect(page.text('h1')).toBe(title)

  expect(page.find('a', 'Many', page.find('nav', 'Contents')).getAttribute('href')).toBe('#s-many')
  expect(page.text('#s-many')).toContain('Many')
  expect(page.text('.hljs-keyword')).toBe('var')
  const footnote = page.find(`li${page.find('[data-footnote-ref]').getAttribute('href')}`)
  expect(textOf(footnote)).toContain('Perhaps one laboratory.')
  expect(page.find('a', 'Distributed systems').getAttribute('href')).toBe('/resources/distributed-systems')
  expect(page.findAll('a', 'Nothing of the kind')).toHaveLength(0)

  await page.follow('Propose it')
  expect(page.field('What should we talk about?').value).toBe(question)
})
