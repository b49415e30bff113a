import { type APIRequestContext, expect, type Locator, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { isMonthly, type Meeting } from '#tests/support/community/meeting'

/** A message in the local mailbox. */
export type SentMail = {
  id: string
  to: string
  subject: string
  text: string
  html: string
  attachments: { filename: string; contentType: string; content: string }[]
  headers: Record<string, string>
}

/** An event as returned by the API. */
export type ApiEvent = {
  id: string
  slug: string
  title: string
  startsAt: string
  going: number
  capacity: number | null
}

/** All mails to this address, newest first. */
export async function mailsTo(request: APIRequestContext, to: string): Promise<SentMail[]> {
  return (await request.get('/api/local/mail', { params: { to } })).json() as Promise<SentMail[]>
}

/** Waits for a mail to this address with a matching subject, and returns the newest. */
export async function awaitMail(request: APIRequestContext, to: string, subject: RegExp): Promise<SentMail> {
  let mail: SentMail | undefined
  const look = async () => {
    mail = (await mailsTo(request, to)).find((sent) => subject.test(sent.subject))
    return mail
  }
  const message = `a mail to ${to} with a subject like ${subject}`
  await expect.poll(look, { message, timeout: 30_000, intervals: [50, 100, 200] }).toBeDefined()
  return mail as SentMail
}

/** All URLs in a mail's text. */
export function linksOf(mail: SentMail): string[] {
  return mail.text.match(/https?:\/\/[^\s<>")]+/g) ?? []
}

/** The URL in a mail that leads to this part of the site. */
export function linkTo(mail: SentMail, part: string): string {
  const link = linksOf(mail).find((address) => new URL(address).pathname.startsWith(part))
  if (!link) throw new Error(`No link to ${part} in "${mail.subject}".`)
  return link
}

/** The sample's next monthly event, regardless of other events: 30 seats, some taken, and topics. */
export async function monthlyMeeting(request: APIRequestContext): Promise<ApiEvent> {
  const { events } = (await (await request.get('/api/events')).json()) as { events: ApiEvent[] }
  const monthly = events.findLast(({ slug, startsAt }) => isMonthly(slug) && new Date(startsAt) > new Date())
  if (!monthly) throw new Error('The sample community has no upcoming monthly event.')
  return monthly
}

/** The current state of an event. */
export async function readEvent(request: APIRequestContext, slug: string): Promise<ApiEvent> {
  return (await (await request.get(`/api/events/${slug}`)).json()) as ApiEvent
}

/** Signs a browser in through the API, without opening a page. */
export const signInAs = (page: Page, role: 'organizer' | 'member'): Promise<void> => signInByApi(page.request, role)

/** Signs an API client in, in local mode. The context keeps the cookie. */
export async function signInByApi(request: APIRequestContext, role: 'organizer' | 'member'): Promise<void> {
  const answer = await request.post('/api/local/sign-in', { data: { role } })
  expect(answer.status()).toBe(200)
}

/** Signs an API client in with the link in an email. Someone new gets this name. */
export async function signInByMail(request: APIRequestContext, email: string, name: string): Promise<void> {
  const before = (await mailsTo(request, email)).length
  expect((await request.post('/api/sign-in', { data: { email } })).status()).toBe(202)
  await expect.poll(async () => (await mailsTo(request, email)).length).toBeGreaterThan(before)
  const link = new URL(linkTo(await awaitMail(request, email, /Sign in/), '/sign-in/link/'))
  const token = decodeURIComponent(link.pathname.split('/').pop() ?? '')
  expect((await request.post('/api/sign-in/link', { data: { token, name } })).status()).toBe(200)
}

/** A unique email address. */
export function freshAddress(who: string): string {
  return `${who}-${newId().slice(0, 8)}@example.org`
}

/** Creates and publishes an event through the organizers' pages. */
export async function publishEvent(page: Page, title: string, inDays = 20): Promise<Meeting> {
  await page.goto('/organize/events/new')
  await page.getByLabel('Title').fill(title)
  await page.getByLabel('Date').fill(new Date(Date.now() + inDays * 86_400_000).toISOString().slice(0, 10))
  await page.getByLabel('Start').fill('18:00')
  await page.getByLabel('End', { exact: true }).fill('19:00')
  // The form suggests the latest event's format, which is any other test's.
  await page.getByLabel('Format').selectOption('online')
  await page
    .getByRole('button', { name: /Save|Create/ })
    .first()
    .click()
  await page.waitForURL(/\/organize\/events\/[0-9a-f-]{36}/)
  const id = /events\/([0-9a-f-]{36})/.exec(page.url())?.[1] ?? ''
  await page.getByRole('button', { name: 'Publish' }).click()
  await expect(page.getByText('Published', { exact: true }).first()).toBeVisible()
  const { events } = (await (await page.request.get('/api/events')).json()) as { events: ApiEvent[] }
  const slug = events.find((event) => event.id === id)?.slug
  if (!slug) throw new Error('The published event is not in the list.')
  return { id, slug }
}

/** Opens a folded part of a form. */
export function unfold(page: Page, title: string): Promise<void> {
  return page
    .locator('summary', { hasText: new RegExp(`^${title}`) })
    .first()
    .click()
}

/** Opens the menu ⋯ of a row in Organize. */
export function openRowMenu(row: Locator): Promise<void> {
  return row.locator('summary', { hasText: /^More for / }).click()
}

/** Opens the menu ⋯ of a page in Organize. */
export function openPageMenu(page: Page): Promise<void> {
  return page.locator('.more-menu:not(table *) > summary').click()
}
