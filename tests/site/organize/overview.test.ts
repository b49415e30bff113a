import { expect, it } from 'vitest'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { aPlainPage } from '#tests/site/support/plain-page'
import { textOf } from '#tests/support/html'
import { twoTopicsLeftOver } from '#tests/support/sites/left-over-topics'

it('leads with the next event and one main button', async () => {
  const page = await aPlainPage('organizer')
  await page.goto('/organize')
  const lead = page.find('section', 'Next event')
  // Other tests decide which event is next, and only the seats show even at zero.
  expect(textOf(lead)).toMatch(/\d going|seats? taken/)
  expect(textOf(lead)).not.toMatch(/\b0 topics/)
  expect(page.findAll('main .button-primary')).toHaveLength(1)

  await page.follow(/./, page.find(':is(h2, h3):has(a)', undefined, lead))
  await page.follow('Guests', page.find('nav', 'This event'))
  expect(page.text('nav[aria-label="This event"] [aria-current=page]')).toContain('Guests')
})

it('has a navigation of its own, with a link to the site and the choice of colors', async () => {
  const page = await aPlainPage('organizer')
  await page.goto('/organize/events')
  // CSS shows one of them: at the side, or on a phone at the top.
  const navs = page.findAll('nav', 'Organize')
  expect(navs.map((nav) => page.find('a', 'View site', nav).getAttribute('href'))).toEqual(['/', '/'])
  expect(page.findAll('.site-header, .site-footer')).toHaveLength(0)

  await page.press('Dark colors', navs[0])
  expect(page.find('body').parentElement?.getAttribute('data-theme')).toBe('dark')
})

it('sorts people by how often they came', async () => {
  const page = await aPlainPage('organizer')
  await page.goto('/organize/people?sort=newest')
  expect(page.findAll('a[aria-current]', 'Newest first')).toHaveLength(1)

  await page.follow('Came most')
  expect(page.text('tbody tr:first-child td:last-child')).toMatch(/^[1-9]/)
})

it('undoes each drop of a left-over topic, even the last topic’s', async () => {
  const page = await aPlainPage('organizer')
  const { last, next } = await twoTopicsLeftOver(page.request)
  for (const { id } of [last, next]) deleteAfterTest('Event', id)
  await page.goto(`/organize/events/${next.id}`)

  for (const name of ['Drop: Tea', 'Drop: Naps', 'Undo: Tea', 'Undo: Naps']) await page.press(name)
  expect(page.findAll('h2, h3', '2 topics left over')).toHaveLength(1)
  expect(page.findAll('button', /^Drop: /)).toHaveLength(2)
})
