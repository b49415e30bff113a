import { type APIRequestContext, expect, type Locator, type Page } from '@playwright/test'
import { awaitMail, type SentMail } from '#tests/support/sites/site'

/** Someone with a mailbox. A browser costs seconds, so only those whose screen matters have one. */
export type Someone = {
  name: string
  email: string
  /** Sends requests with their cookies. */
  api: APIRequestContext
  /** Waits for an email with such a subject. */
  mail: (subject: RegExp) => Promise<SentMail>
}

export type WithPhone = Someone & { phone: Page }
export type WithLaptop = Someone & { laptop: Page }

export function someone(name: string, api: APIRequestContext, email = `${name.toLowerCase()}@example.org`): Someone {
  return { name, email, api, mail: (subject) => awaitMail(api, email, subject) }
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
