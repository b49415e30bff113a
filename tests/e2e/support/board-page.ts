import { expect, type Locator, type Page } from '@playwright/test'

// Parts of a board's page, and steps that lead through a menu.

/** The field on a topic's sticky note. */
export function answerField(page: Page): Locator {
  return page.getByRole('textbox', { name: /^What should we remember\?/ })
}

export function bottomBar(page: Page): Locator {
  return page.getByRole('region', { name: 'What to do now' })
}

/** A menu stays open until its command is answered, so this waits for that. */
async function choose(menu: Locator, name: string | RegExp): Promise<void> {
  await menu.getByRole('button', { name }).click()
  await expect(menu.locator('.menu-item[aria-busy="true"]')).toHaveCount(0)
}

export async function openMenu(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click()
  return page.getByRole('dialog', { name: 'Menu' })
}

export async function chooseInMenu(page: Page, name: string): Promise<void> {
  const menu = await openMenu(page)
  await choose(menu, name)
}

/** Presses the ⋯ of the topic, note or takeaway with this text. Between topics, the stage repeats the next topic's. */
export async function openMore(page: Page, text: string): Promise<Locator> {
  const more = page.getByRole('button', { name: `More for ${text}` })
  await more.first().click()
  return page.getByRole('dialog')
}

export async function chooseInMore(page: Page, text: string, name: string | RegExp): Promise<void> {
  const sheet = await openMore(page, text)
  await choose(sheet, name)
}

export async function chooseInTimer(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Timer', exact: true }).click()
  await choose(page.locator('.dropdown-items'), name)
}

/** Switches the phase, or closes or reopens the board: by the header's pill, or by Menu in a narrow window. */
export async function choosePhase(page: Page, name: string): Promise<void> {
  if ((page.viewportSize()?.width ?? 0) < 1024) return chooseInMenu(page, name)

  await page.getByRole('button', { name: 'Phase of the board' }).click()
  await choose(page.locator('.dropdown-items'), name)
}
