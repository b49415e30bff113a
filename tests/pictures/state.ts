import { expect, type Page } from '@playwright/test'
import { paths } from '#lib/paths'
import type { Looker } from '#tests/support/sites/pages'

/** A state of a page: its viewers, how to reach it, and the widths of its pictures. */
export type State = { name: string; by: Looker[]; go: (page: Page) => Promise<unknown>; widths?: number[] }

export const everybody: Looker[] = ['visitor', 'member', 'organizer']
export const usual = [390, 1440]
export const wider = [320, 390, 1440, 1920, 2560]

export async function visit(page: Page, address: string, status = 200): Promise<void> {
  const answer = await page.goto(address)
  expect(answer?.status(), address).toBe(status)
}

export async function live(page: Page, slug: string): Promise<void> {
  await visit(page, paths.board(slug))
  await page.locator('.connection.on').waitFor()
}

/** Submits a form, optionally with these values, without the browser's validation. */
export async function refuse(page: Page, address: string, words: Record<string, string> = {}): Promise<void> {
  await visit(page, address)
  await page.evaluate(() => {
    for (const form of document.querySelectorAll('form')) form.noValidate = true
  })
  for (const [label, text] of Object.entries(words))
    await page.getByLabel(label).and(page.locator('input, textarea')).first().fill(text)
  await page.locator('main form :is(.button-primary, .button-danger)').first().click()
  await page.locator('[aria-invalid="true"], main [role="alert"]').first().waitFor()
}
