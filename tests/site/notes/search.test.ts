import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'
import { textOf } from '#tests/support/html'

it('searches what was discussed from the list of notes', async () => {
  const page = await aPlainPage()
  await page.goto('/notes')
  page.fill('Search the notes', 'retries')
  await page.press('Find', page.find('.notes-list-search'))

  expect(page.findAll('a[aria-current]', 'Discussions')).toHaveLength(1)
  expect(page.findAll('a', /Retry storms/)).toHaveLength(2)
  expect(page.text()).not.toContain('Retries made our outage worse')
})

it('leads from a popular topic to search', async () => {
  const page = await aPlainPage()
  await page.goto('/about')
  const [topic = 'no topic'] = page.findAll('aside .sticky-note').map(textOf)

  await page.follow(topic, page.find('aside', 'At a glance'))
  expect(page.find('main [type=search]').getAttribute('value')).toBe(topic)
})
