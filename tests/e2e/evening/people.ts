import { type Browser, type BrowserContextOptions, expect, type Locator, type Page } from '@playwright/test'
import type { Clock } from '#tests/support/sites/clock'
import { awaitMail, type SentMail } from '#tests/support/sites/site'

/** Someone with a phone and a mailbox. */
export type Guest = {
  name: string
  email: string
  phone: Page
  /** Waits for an email with such a subject. */
  mail: (subject: RegExp) => Promise<SentMail>
}

/** The same with a second browser, which shares no cookies. */
export type Person = Guest & { laptop: Page }

type Setting = [browser: Browser, baseURL: string, clock: Clock]

async function aDevice(options: BrowserContextOptions, ...[browser, baseURL, clock]: Setting): Promise<Page> {
  const context = await browser.newContext({ baseURL, reducedMotion: 'reduce', ...options })
  await clock.add(context)
  return context.newPage()
}

/** It shows what is left of a 390 x 844 screen between a browser's bars. */
export function aPhone(...setting: Setting): Promise<Page> {
  return aDevice({ viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true }, ...setting)
}

export function aLaptop(...setting: Setting): Promise<Page> {
  return aDevice({ viewport: { width: 1366, height: 768 } }, ...setting)
}

export async function aGuest(name: string, ...setting: Setting): Promise<Guest> {
  const phone = await aPhone(...setting)
  const email = `${name.toLowerCase()}@example.org`
  return { name, email, phone, mail: (subject) => awaitMail(phone.request, email, subject) }
}

export async function aPerson(name: string, ...setting: Setting): Promise<Person> {
  const laptop = await aLaptop(...setting)
  return { ...(await aGuest(name, ...setting)), laptop }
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

/** The board shows a command before the server has it, and no other screen shows a secret vote. */
export async function untilSaved(device: Page, act: () => Promise<void>): Promise<void> {
  const [answer] = await Promise.all([device.waitForResponse(/\/commands$/), act()])
  expect(answer.status()).toBe(200)
}
