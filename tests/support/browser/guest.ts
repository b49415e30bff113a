import { type APIRequestContext, expect, type Locator, type Page } from '@playwright/test'
import { awaitMail, linkTo, type SentMail } from '#tests/support/sites/site'

/** The words on a guest's path, so that rewording one changes no test. */
export const guestWords = {
  saveSeat: 'Save my seat',
  confirm: 'Confirm',
  seatSaved: 'Your seat is saved.',
  join: 'Join',
}

export const saveSeatButton = (within: Page | Locator): Locator =>
  within.getByRole('button', { name: guestWords.saveSeat })

/** Waits for the email that asks to confirm an RSVP. */
export const awaitConfirmMail = (request: APIRequestContext, email: string): Promise<SentMail> =>
  awaitMail(request, email, /Confirm your RSVP/)

/** Waits for that email, and returns its link to the RSVP. */
export const awaitConfirmLink = async (request: APIRequestContext, email: string): Promise<string> =>
  linkTo(await awaitConfirmMail(request, email), '/rsvp/')

/** The six-digit code of a sign-in or RSVP email. */
export function codeIn(mail: SentMail): string {
  const code = /^ {4}(\d{6})$/m.exec(mail.text)?.[1]
  if (!code) throw new Error(`The email to ${mail.to} has no code.`)
  return code
}

/** Waits for the email that asks to confirm an RSVP, and returns its code. */
export const awaitConfirmCode = async (request: APIRequestContext, email: string): Promise<string> =>
  codeIn(await awaitConfirmMail(request, email))

/** Confirms on the page of an RSVP link. */
export const confirmSeat = (page: Page): Promise<void> => page.getByRole('button', { name: guestWords.confirm }).click()

export const expectSeatSaved = (page: Page): Promise<void> => expect(page.getByText(guestWords.seatSaved)).toBeVisible()

/** Waits for the email that says that the seat is saved. */
export const awaitSeatMail = (request: APIRequestContext, email: string): Promise<SentMail> =>
  awaitMail(request, email, /Your seat is saved/)

/** Joins a board whose event is live, or whose discussion has begun. */
export async function joinBoardAs(within: Page | Locator, name: string): Promise<void> {
  await within.getByLabel('Your name').fill(name)
  await within.getByRole('button', { name: guestWords.join }).click()
}

/** Before the event: answers the dialog that a first vote or topic opens. */
export async function addNameAs(page: Page, name: string, button: 'Vote' | 'Propose'): Promise<void> {
  const dialog = page.getByRole('dialog', { name: `Add your name to ${button.toLowerCase()}` })
  await dialog.getByLabel('Your name').fill(name)
  await dialog.getByRole('button', { name: button, exact: true }).click()
  await expect(dialog).toBeHidden()
}

/** RSVPs by email and confirms, which signs `request` in. Returns the link to the RSVP. */
export async function saveSeat(request: APIRequestContext, slug: string, email: string): Promise<string> {
  await request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Someone', email } })
  const link = await awaitConfirmLink(request, email)
  await actByLink(request, link, 'confirm')
  return link
}

/** Does what a button on the page of this RSVP link would do. */
export async function actByLink(request: APIRequestContext, link: string, action: string): Promise<void> {
  const token = new URL(link).pathname.split('/').at(-1)
  expect((await request.post(`/api/rsvps/${token}`, { data: { action } })).status()).toBe(200)
}
