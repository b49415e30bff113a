import { type Browser, type BrowserContextOptions, expect, type Locator, type Page } from '@playwright/test'
import { awaitMail, type SentMail } from '#tests/support/site'
import type { Clock } from './clock.ts'

/** Someone with two browsers that share no cookies, and a mailbox. */
export type Person = {
  name: string
  email: string
  phone: Page
  laptop: Page
  /** Waits for an email with such a subject. */
  mail: (subject: RegExp) => Promise<SentMail>
}

export async function aPerson(name: string, browser: Browser, baseURL: string, clock: Clock): Promise<Person> {
  const aDevice = async (options: BrowserContextOptions) => {
    const context = await browser.newContext({ baseURL, reducedMotion: 'reduce', ...options })
    await clock.add(context)
    return context.newPage()
  }
  const phone = await aDevice({ viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true })
  const laptop = await aDevice({ viewport: { width: 1366, height: 768 } })

  const email = `${name.toLowerCase()}@example.org`
  return { name, email, phone, laptop, mail: (subject) => awaitMail(phone.request, email, subject) }
}

/** The first visible button or link with these words. People can't tell the two apart. */
export function button(within: Page | Locator, name: string | RegExp): Locator {
  const words = { name, exact: true }
  return within.getByRole('button', words).or(within.getByRole('link', words)).filter({ visible: true }).first()
}

export function press(within: Page | Locator, name: string | RegExp): Promise<void> {
  return button(within, name).click()
}

export function expectToRead(device: Page, words: string | RegExp): Promise<void> {
  return expect(device.getByText(words).filter({ visible: true }).first()).toBeVisible()
}

/** Presses a button that must open the call in a new tab, and the board in this one. */
export async function enterCall(device: Page, label: string, callUrl: string): Promise<void> {
  const [call] = await Promise.all([device.context().waitForEvent('page'), press(device, label)])
  await expect(call).toHaveURL(callUrl)
  await call.close()

  await expect(device).toHaveURL(/\/board$/)
}

export async function propose(device: Page, topic: string): Promise<void> {
  await device.getByLabel('What should we talk about?').fill(topic)
  await press(device, 'Propose')
  await expect(device.getByRole('heading', { name: topic })).toBeVisible()
}
