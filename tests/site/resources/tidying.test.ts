import { expect, it, onTestFinished } from 'vitest'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { textOf } from '#tests/support/html'
import { addTalks, aResource, freshTag, removeResource, removeTagged } from '#tests/support/sites/library'

const bar = (page: PlainPage) => page.find('.selection-bar')
const refusal = (page: PlainPage) => page.text('.selection-bar [role=alert]')

/** Opens Organize's list of so many new talks. A page has 25. */
async function openTalks(count: number) {
  const [page, tag] = [await aPlainPage('organizer'), freshTag()]
  await addTalks(tag, 1, count)
  onTestFinished(() => removeTagged(tag))

  await page.goto(`/organize/library?tag=${tag}&unlinked=on`)
  return { page, tag }
}

async function rename(page: PlainPage, name: string): Promise<void> {
  await page.follow('Edit')
  page.fill('Name', name)
  await page.press('Save')
}

it('returns to the filtered list after an entry is saved', async () => {
  const { page, tag } = await openTalks(1)
  await page.follow('Kettle 1')
  await page.press('Save')
  expect(page.url).toContain(`/organize/library?tag=${tag}`)
})

it('tags all entries that the list matches, also those of later pages', async () => {
  const { page, tag } = await openTalks(26)
  page.check('Select all 26')
  page.fill('Tags', `${tag}-tea`, bar(page))
  await page.press('Add', bar(page))
  expect(page.text()).toContain('26 entries changed.')
})

it('refuses “all” for other entries, even as many, but changes a checked row', async () => {
  const { page, tag } = await openTalks(26)
  page.check('Select all 26')
  await removeResource('slug', `${tag}26`)
  await addTalks(tag, 26)
  await page.press('Book', bar(page))
  expect(refusal(page)).toContain('These entries just changed')

  page.check('Select all 26', false)
  page.check('Select Kettle 2')
  await page.press('Book', bar(page))
  expect(page.text()).toContain('1 entry changed.')
})

it('counts entries before it deletes them, and deletes none if they have changed since', async () => {
  const { page, tag } = await openTalks(25)
  const question = () => page.find('#delete-question').parentElement ?? undefined
  await aResource({ kind: 'book', tags: [tag] })
  await page.reload()

  page.check('Select all 26')
  await page.press('Delete', bar(page))
  expect(page.findAll('#delete-count li').map(textOf)).toEqual(['Books: 1', 'Talks: 25'])
  await addTalks(tag, 26)
  await page.press('Delete', question())
  expect(refusal(page)).toContain('These entries just changed, so we did nothing.')
  expect(page.field('Select all 27').checked).toBe(true)

  await page.press('Delete', bar(page))
  await page.press('Delete', question())
  expect(page.text()).toContain('27 entries deleted.')
  expect(page.text()).toContain('Nothing found.')
})

it('defines a tag, and places it on the adoption curve', async () => {
  const { page, tag } = await openTalks(1)
  await page.goto(`/tags/${tag}`)
  expect(page.text('h1')).toBe(tag)
  expect(page.text()).not.toContain('Place on the adoption curve')

  await page.follow('Edit')
  page.fill('Definition', 'Hot water, slowly.')
  page.select('Place on the adoption curve', 'Early adopters')
  await page.press('Save')
  await page.follow('See the whole curve')
  expect(page.text('tr', tag)).toContain('Early adopters')

  await page.follow(tag, page.find('ol > li', 'Early adopters'))
  expect(page.text()).toContain('Hot water, slowly.')
})

it('renames, merges and deletes a tag, and its first address follows', async () => {
  const page = await aPlainPage('organizer')
  const [first, second, other] = [freshTag(), freshTag(), freshTag()]
  deleteAfterTest('Resource', await aResource({ tags: [first, other] }))

  await page.goto(`/tags/${first}`)
  await rename(page, second)
  expect(page.text()).toContain('Renamed. Old links lead here now.')

  await rename(page, other)
  expect(page.text()).toContain(`Merge “${second}” into “${other}”?`)
  await page.press('Merge tags')
  expect(page.text()).toContain('Merged. Old links lead here now.')
  await page.goto(`/tags/${first}`)
  expect(page.url).toBe(`${siteUrl}/tags/${other}`)

  await page.follow('Edit')
  await page.confirm('Delete tag')
  expect(page.text()).toContain('Tag deleted.')
  await page.goto(`/tags/${first}`)
  expect(page.url).toBe(`${siteUrl}/tags`)
})
