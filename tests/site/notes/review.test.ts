import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { decide } from '#tests/site/support/notes-review'
import { aPlainPage } from '#tests/site/support/plain-page'
import { aDraftToReview } from '#tests/support/sites/notes'

const text = '## Clocks\n\n- They drift <b>& stall</b>\n\nTakeaway: Use two.'
const [everyone, withLink] = ['Everyone on the web', 'Only people with the link']
const alsoEmail = /^Also email the/

async function openReview(markdown = text, inSeries?: string) {
  const page = await aPlainPage('organizer')
  const notes = await aDraftToReview(page.request, markdown, inSeries)
  deleteAfterTest('Series', notes.seriesId)
  deleteAfterTest('Person', notes.guestId)
  deleteAfterTest('Subscription', notes.subscriptionId)
  deleteAfterTest('Event', notes.seriesId, 'seriesId')

  await page.goto(notes.review)
  return { page, notes }
}

it('opens empty notes in the editor, and saving leads to their review', async () => {
  const { page } = await openReview('')
  page.fill('Notes', text)
  await page.press('Save draft')

  expect(page.text('article')).toContain('They drift')
  expect(page.findAll('[name="markdown"]')).toHaveLength(0)
})

it('chooses no readers at first, and publishes nothing without a choice', async () => {
  const { page, notes } = await openReview()
  expect([everyone, withLink, alsoEmail].map((label) => page.field(label).checked)).toEqual([false, false, false])

  await page.press('Publish or share')
  expect(page.text()).toContain('Choose who can read these notes.')
  expect((await notes.read()).status).toBe('draft')
})

it('leaves notes that changed meanwhile a draft, and shows them with their warning', async () => {
  const { page, notes } = await openReview()
  await notes.save(`${text}\n\nAsk cleo@example.org`)
  await decide(page, withLink)

  expect(page.text()).toContain('Nothing was published or shared just now: the notes changed')
  expect(page.text('article')).toContain('Ask cleo@example.org')
  expect(page.text('#warnings')).toContain('Readers would see these email addresses')
  expect(page.findAll('textarea', 'Link to these notes')).toHaveLength(0)
})

it('shows the link and the emails of shared notes, which can be published and unpublished', async () => {
  const { page, notes } = await openReview()
  const reader = await aPlainPage()
  await decide(page, withLink)

  expect(page.field('Link to these notes').value).toContain('?key=')
  for (const words of ['We’ll email the notes to 1 person at', 'correct the page at any time', 'Next up'])
    expect(page.text('.notes-result')).toContain(words)
  expect(page.findAll('button', /^Email \d+ more subscribers? in 10 minutes$/)).toHaveLength(1)

  await page.confirm('Publish')
  expect(page.text()).toContain('Published. ')
  expect((await reader.request.get(notes.address)).status()).toBe(200)

  await page.confirm('Unpublish')
  expect(page.text()).toContain('Unpublished. ')
  expect((await reader.request.get(notes.address)).status()).toBe(404)
})

it('starts a series’ next draft with the last choice but not its emails, unless a narrower one was refused', async () => {
  const first = await openReview()
  first.page.check(alsoEmail)
  await decide(first.page, everyone)
  expect(first.page.text()).toContain('Published for everyone')

  const { page, notes } = await openReview(text, first.notes.seriesId)
  expect(page.field(everyone).checked).toBe(true)
  expect(page.field(alsoEmail).checked).toBe(false)

  await notes.save('## Changed')
  await decide(page, withLink)
  expect(page.text()).toContain('Nothing was published or shared just now')
  expect(page.field(everyone).checked).toBe(false)
})

it('leaves notes that were shared since when a stale page unpublishes, and says so', async () => {
  const { page, notes } = await openReview()
  await decide(page, everyone)
  await notes.unpublish()
  const other = await aPlainPage('organizer')
  await other.goto(notes.review)
  await decide(other, withLink)
  const { revision } = await notes.read()

  await page.confirm('Unpublish')
  expect(page.text()).toContain('Nothing was taken back')
  expect(page.findAll('button[aria-haspopup]', 'Stop sharing')).toHaveLength(1)
  expect((await notes.read()).revision).toBe(revision)
})

it('saves a missing takeaway as text, but no empty one', async () => {
  const { page, notes } = await openReview(`${text}\n\n## Queues`)
  const label = 'Add a takeaway: Queues'
  expect(page.find('a', '1 takeaway missing').getAttribute('href')).toBe(`#${page.field(label).id}`)

  page.fill(label, '  ')
  await page.press('Save: Queues')
  expect(page.text()).toContain('Write the takeaway first.')

  page.fill(label, '# Bound *them*')
  await page.press('Save: Queues')
  expect(page.text('article li', 'Bound')).toBe('# Bound *them*')
  expect((await notes.read()).markdown).toContain(`${text}\n\n## Queues\n\n### Takeaways`)
})

it('merges a topic that someone else changed, and keeps what was typed', async () => {
  const { page, notes } = await openReview(`${text}\n\n## Queues`)
  const label = 'Edit: Clocks'
  await page.follow(label)
  expect(page.field(label).value).toBe(text)

  page.fill(label, text.replace('two', 'three'))
  await notes.save(`## Queues\n\n${text.replace('two', 'four')}`)
  await page.press('Save topic')
  expect(page.text()).toContain('Someone else just changed this topic')
  expect(page.field(label).value).toContain('Use four')

  await page.press('Use my version')
  expect(page.field(label).value).toContain('Use three')
  await page.press('Save topic')
  expect(page.findAll('textarea', label)).toHaveLength(0)
  expect((await notes.read()).markdown).toBe(`## Queues\n\n${text.replace('two', 'three')}`)
})

it('adds a link of published notes to the library', async () => {
  const title = `Backpressure ${newId()}`
  const { page } = await openReview(`## Queues\n\n- See [${title}](https://example.org/${newId()})`)
  deleteAfterTest('Resource', title, 'title')
  await decide(page, everyone)
  expect(page.find('a', '1 new link').getAttribute('href')).toBe('#new-links')

  await page.press(`Add to library: ${title}`, page.find('#new-links'))
  expect(page.text()).toContain('Added. It’s in the library now.')
  expect(page.findAll('#new-links')).toHaveLength(0)
})
