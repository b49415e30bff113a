import { expect, it, onTestFinished } from 'vitest'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { aResource, freshTag, removeTagged } from '#tests/support/sites/library'

function paste(page: PlainPage, address: string): Promise<void> {
  page.fill('Paste a link', address)
  return page.press('Continue')
}

it('takes a member’s suggestion into the library once an organizer approves it', async () => {
  const [member, organizer] = [await aPlainPage('member'), await aPlainPage('organizer')]
  const tag = freshTag()
  const title = `Brewing ${tag}`
  // On this machine, so the site refuses to read it.
  const url = `${siteUrl}/${tag}`
  onTestFinished(() => removeTagged(tag))

  await member.goto('/resources')
  await member.follow('Add a link')
  await paste(member, url)
  expect(member.text()).toContain('We couldn’t read that page.')
  member.fill('Title', title)
  member.fill('Tags', tag)
  await member.press('Suggest it')
  expect(member.findAll('li', title)).toHaveLength(1)

  await organizer.goto('/organize/library')
  await organizer.follow(/^Suggestions ?\d+$/)
  await organizer.press(`Approve: ${title}`)
  expect(organizer.text()).toContain('Approved. It’s in the library now.')

  await paste(member, `${url}?utm_source=newsletter`)
  await member.follow(title)
  expect(member.text('h1')).toBe(title)
  expect(member.findAll('a[href^="/tags/"]', tag)).toHaveLength(1)
})

it('refuses a link that the library has, and merges two entries of one thing', async () => {
  const [page, reader] = [await aPlainPage('organizer'), await aPlainPage()]
  const title = `Brewing ${freshTag()}`
  const [book, url] = [`${title}, the book`, `${siteUrl}/${freshTag()}`]
  const id = await aResource({ title, url })
  for (const name of [title, book]) deleteAfterTest('Resource', name, 'title')

  await page.goto('/organize/library/resources/new')
  page.fill('Title', book)
  page.fill('Other names', 'The kettle book\nTea, slowly')
  page.fill('Web address', url)
  await page.press('Add to library')
  expect(page.findAll('a', 'See it in the library')).toHaveLength(1)
  page.fill('Web address', '')
  await page.press('Add to library')

  await page.follow(title)
  await page.confirm(`Merge into ${book}`)
  expect(page.text('h1')).toBe(book)
  expect(page.field('Web address').value).toBe(url)
  expect(page.field('Other names').value).toBe(`The kettle book\nTea, slowly\n${title}`)

  await reader.goto(`/resources/item/${id}`)
  expect(reader.text('h1')).toBe(book)
})

it('lists the three entries of Start here, and keeps the form of a fourth', async () => {
  const page = await aPlainPage('organizer')
  const mark = 'Show under “Start here”'
  await page.goto('/organize/library')
  await page.follow('Start here')
  expect(page.findAll('tr', 'Start here')).toHaveLength(3)
  await page.follow('Study notes: distributed systems')
  expect(page.field(mark).checked).toBe(true)

  await page.goto('/organize/library/resources/new')
  page.fill('Title', 'One too many')
  page.check(mark)
  await page.press('Add to library')
  expect(page.descriptionOf(mark)).toContain('already has three entries: “A 15-minute introduction')
  expect(page.field(mark).checked).toBe(true)
  expect(page.field('Title').value).toBe('One too many')
})
