import type { Element, HTMLInputElement } from 'happy-dom'
import { expect, it } from 'vitest'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { codeIn, guestWords } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { textNamedBy } from '#tests/support/html'
import { awaitMail, freshAddress } from '#tests/support/sites/site'

const pasted = 'A long chat. '.repeat(400).trim()

function expectKeptAndRefused(page: PlainPage, selector: string, limit: number): void {
  const field = page.find<HTMLInputElement>(selector)

  expect(textNamedBy(field, 'aria-describedby')).toMatch(new RegExp(`(?:up to|has) ${limit} characters`))
  expect(field.value).toBe(pasted)
  expect(field.getAttribute('maxlength'), 'which would cut a pasted text').toBeNull()
}

it('gives a guest a long name and topic back whole', async () => {
  const { slug } = await aMeeting('Long topic')
  const page = await aPlainPage()
  await page.goto(`/events/${slug}`)

  const form = page.find('#rsvp')
  page.fill('Your name', pasted, form)
  page.fill('Email', freshAddress('long'), form)
  page.fill('What should we talk about?', pasted, form)
  await page.press(guestWords.saveSeat, form)

  expectKeptAndRefused(page, '#rsvp [name=name]', 60)
  expectKeptAndRefused(page, '#rsvp [name=topic]', 140)
})

it('gives a new person who signs in by code a long name back whole', async () => {
  const email = freshAddress('long')
  const page = await aPlainPage()
  await page.goto('/sign-in')
  page.fill('Email', email)
  await page.press('Email me a link')
  page.fill('Code', codeIn(await awaitMail(page.request, email, /Sign in/)))
  await page.press('Sign in')

  page.fill('Your name', pasted)
  await page.press('Sign in')

  expectKeptAndRefused(page, 'main [name=name]', 60)
})

it.each([
  { path: '/organize/people', name: 'q', limit: 300 },
  { path: '/b', name: 'code', limit: 6 },
])('keeps a long text in the field of $path', async ({ path, name, limit }) => {
  const page = await aPlainPage('organizer')
  await page.goto(`${path}?${new URLSearchParams({ [name]: pasted })}`)
  expectKeptAndRefused(page, `main input[name=${name}]`, limit)

  const field = page.find<HTMLInputElement>(`main input[name=${name}]`)
  field.value = 'short'
  await page.press(/./, field.form as Element)
  expect(page.url).toMatch(/short/)
})
