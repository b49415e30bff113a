import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'
import { Pool } from 'pg'
import type { MailKind } from '#domains/mail/payload-and-template-types'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { test } from '#tests/e2e/support/browser'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { everyMail, sendMail } from '#tests/support/mail/every-mail'
import { insert, makeWorld, type Site, type World } from '#tests/support/roles/world'
import { OwnSite } from '#tests/support/sites/own-site'
import { copySample } from '#tests/support/sites/seeded-folder'
import { linksOf, type SentMail } from '#tests/support/sites/site'
import { inGerman } from '#tests/support/translation/in-german'

// The pages behind emailed links, on a small phone, in German, for events that need much room.

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, timezoneId: 'Europe/Berlin' })

const longEvent = {
  title: 'Was wir aus einem Jahr voller Störungen gelernt haben, '.repeat(3).slice(0, 120),
  place: 'Kaffeerösterei am alten Güterbahnhof, Hinterhaus, zweiter Stock, Friedrich-Ebert-Straße 128, 14467 Potsdam',
  questions: 'Woran arbeitest du gerade?\nIsst du mit? Ja | Nein\nWie hast du von uns erfahren?',
}

/** What must be in sight on each kind of page, by the first part of its path. Each selector's first match counts. */
const buttonsOfPages: Record<string, string[]> = {
  address: ['main h1', 'main .button', 'main .button:last-of-type'],
  feedback: ['main [name=value]'],
  invitation: ['main .button', 'main .button-quiet'],
  j: ['main .button'],
  'notes-request': ['main .button'],
  offer: ['main .button'],
  'rejoin-series': ['main .button'],
  reminders: ['main [role=switch]'],
  rsvp: ['main .button', 'main form:has([value=cancel]) > .button'],
  seat: ['.board-seat .button'],
  'sign-in': ['main .button'],
  'still-meeting': ['main [value=carry-on]', 'main [value=take-break]'],
  subscribe: ['main .button'],
  'undo-series': ['main .button'],
  unsubscribe: ['main .button'],
}

let own: OwnSite
let database: Awaited<ReturnType<OwnSite['database']>>
let site: Site
let world: World
let links: { kind: string; url: URL }[]

test.beforeAll(async () => {
  own = await OwnSite.prepare('links')
  await copySample(own.folder)
  database = await own.database()
  const client = new Pool({ connectionString: database.url, max: 1 })
  // The site reads its language when it starts.
  await client.query(`UPDATE "Site" SET language = 'de-DE'`)
  await own.start()

  const read = (name: string) => readFileSync(join(own.folder, name), 'utf8')
  site = { client, base: own.url, secret: read('secret'), instance: read('id') }
  world = await makeWorld(site)

  // Once someone was checked in, emails and pages have a QR code.
  await insert(site, 'WalkIn', { id: newId(), eventId: world.past.id, name: 'Di', cameAt: new Date() })
  await client.query(`UPDATE "Event" SET mode = 'in-person', place = 'Back room' WHERE id = $1`, [world.event.id])
  // A link to the rating works for 90 days.
  await client.query(
    `UPDATE "Event" SET "startsAt" = now() - interval '25 hours', "endsAt" = now() - interval '24 hours' WHERE id = $1`,
    [world.noted.id],
  )
  links = await readLinksOfEveryMail()

  await lengthenEvents()
})

test.afterAll(async () => {
  await site.client.end()
  await database.stop()
  await own.remove()
})

/** Sends every kind of email, and returns the links that have a token. */
async function readLinksOfEveryMail(): Promise<typeof links> {
  const kinds = new Map<string, string>()
  for (const [kind, make] of Object.entries(everyMail))
    for (const due of await make({ site, world })) kinds.set(await sendMail(site, kind as MailKind, due), kind)

  const readMails = async () => {
    const all = (await (await fetch(`${own.url}/api/local/mail`)).json()) as SentMail[]
    return all.filter(({ id }) => kinds.has(id))
  }
  await expect.poll(async () => (await readMails()).length).toBe(kinds.size)

  const hasToken = (link: string) => /\/[\da-f-]{36}\.\w+\./.test(link) || /\/[\da-f-]{36}\.[\da-f-]{36}\./.test(link)
  return (await readMails()).flatMap((mail) =>
    [...new Set(linksOf(mail))]
      .filter(hasToken)
      .map((link) => ({ kind: kinds.get(mail.id) ?? '', url: new URL(link) })),
  )
}

async function lengthenEvents(): Promise<void> {
  const coverId = newId()
  await insert(site, 'Picture', { id: coverId, large: Buffer.of(0), small: Buffer.of(0), width: 800, height: 1200 })
  await site.client.query(
    `UPDATE "Event" SET title = $1, questions = $2, "plusOnes" = 2, capacity = 50, "coverId" = $3,
            place = CASE WHEN mode <> 'online' THEN $4 END, "joinDetails" = CASE WHEN mode <> 'in-person' THEN $4 ELSE '' END
      WHERE title = 'A meeting of roles'`,
    [longEvent.title, longEvent.questions, coverId, longEvent.place],
  )
}

/** Lets the next guest have a seat at once. */
async function emptyWaitlist(): Promise<void> {
  await site.client.query(`DELETE FROM "Rsvp" WHERE status = 'waitlisted' AND "eventId" = $1`, [world.event.id])
}

const pageKindOf = (url: URL): string => url.pathname.split('/')[1] ?? ''

function linkOf(mailKind: MailKind, pageKind: string): string {
  const found = links.find(({ kind, url }) => kind === mailKind && pageKindOf(url) === pageKind)
  if (!found) throw new Error(`The email ${mailKind} has no link to /${pageKind}.`)
  return found.url.href
}

/** Whether all of an element is in the viewport, with nothing on top of it. */
function isInSight(element: Locator): Promise<boolean> {
  return element.evaluate((one) => {
    const { top, bottom, left, width } = one.getBoundingClientRect()
    return [top + 1, bottom - 1].every((y) => one.contains(document.elementFromPoint(left + width / 2, y)))
  })
}

const expectInSight = (element: Locator) => expect.poll(() => isInSight(element)).toBe(true)

const anchorAndItsButton = (hash: string) => [hash, `:is(${hash}, [aria-labelledby="${hash.slice(1)}"]) .button`]

/** The fields that come before a form's sticky buttons, even if that puts the buttons below the first screen. */
const fieldsAboveButtons = (page: Page) =>
  page
    .locator('form:has(> .sticky-buttons)')
    .locator(':is(input, select):is(:not(.sticky-buttons *), details *)')
    .filter({ visible: true })

const buttonsStick = (page: Page) =>
  page.locator('.sticky-buttons').evaluate((buttons) => getComputedStyle(buttons).position === 'sticky')

/** A page's HTML without what has no bearing on its layout: scripts, addresses, values, ids and the dots of a QR code. */
function layoutOf(html: string): string {
  return html
    .replace(/^.*?<body|<script.*?<\/script>/gs, '')
    .replace(/ (?:href|action|formAction|src|value|nonce|d)="[^"]*"/g, '')
    .replace(/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, '')
}

/** Many emails lead to the same page for another person. Reads every link, and keeps one for each layout. */
async function oneForEachLayout(page: Page, some: typeof links): Promise<typeof links> {
  const byLayout = new Map<string, (typeof links)[number]>()
  for (const link of some) {
    await page.context().clearCookies()
    const answer = await page.request.get(link.url.href, { headers: { accept: 'text/html' } })
    expect(answer.status(), link.kind).toBe(200)
    byLayout.set([pageKindOf(link.url), link.url.hash, layoutOf(await answer.text())].join(), link)
  }
  return [...byLayout.values()]
}

/** Opens the links in a browser without cookies, and describes what is out of sight. */
async function findHiddenButtons(page: Page, some: typeof links): Promise<string[]> {
  const findings: string[] = []
  for (const { kind, url } of await oneForEachLayout(page, some)) {
    await page.context().clearCookies()
    // A link that differs only by its fragment would not load the page again.
    if (url.hash) await page.goto('about:blank')
    await page.goto(url.href)

    if ((await fieldsAboveButtons(page).count()) > 0) {
      if (await buttonsStick(page)) findings.push(`${kind}, /${pageKindOf(url)}: the buttons can cover a field`)
      // An event's questions fill more than a screen.
      if (['rsvp', 'invitation'].includes(pageKindOf(url))) continue
    }

    const selectors = url.hash ? anchorAndItsButton(url.hash) : (buttonsOfPages[pageKindOf(url)] ?? [])
    const elements = selectors.map((selector) => page.locator(selector).filter({ visible: true }).first())
    for (const [at, element] of elements.entries()) {
      // Only the first one is there in every state of a page.
      if (at > 0 && (await element.count()) === 0) continue
      if (!(await isInSight(element))) findings.push(`${kind}, /${pageKindOf(url)}: ${await element.textContent()}`)
    }
  }
  return findings
}

test('the page of every emailed link has its buttons in the first screen, or after its fields', async ({ page }) => {
  expect([...new Set(links.map(({ url }) => pageKindOf(url)))].toSorted()).toEqual(Object.keys(buttonsOfPages))

  expect(await findHiddenButtons(page, links)).toEqual([])
})

test('an invitation and Confirm have their buttons in the first screen until they show a field', async ({ page }) => {
  const invitation = linkOf('event-announced', 'invitation')
  await page.goto(invitation)
  const person = await page.locator('main .card strong').first().textContent()
  const ask = 'UPDATE "Event" SET questions = $2, "plusOnes" = $3 WHERE id = $1'
  await site.client.query(ask, [world.event.id, '', 0])
  await insert(site, 'Person', { id: newId(), email: person, name: 'Kim' })

  await page.reload()
  for (const button of ['.button-primary', '.button-quiet'])
    await expectInSight(page.locator(`.sticky-buttons ${button}`))

  await page.goto(linkOf('rsvp-request', 'rsvp'))
  await expectInSight(page.locator('main .button-primary'))
  const fold = page.getByText(inGerman('Change details'))
  for (const choice of [fold, page.locator('[name=named][type=checkbox]')]) await expectInSight(choice)
  await fold.click()
  await expect(fieldsAboveButtons(page).first()).toBeVisible()
  expect(await buttonsStick(page)).toBe(false)

  await site.client.query(ask, [world.event.id, longEvent.questions, 2])
  await site.client.query('DELETE FROM "Person" WHERE email = $1', [person])
})

test('Join is in the first screen once the call is open', async ({ page }) => {
  // Opens the calls of all three reminders, since their emails arrive in any order.
  await site.client.query(
    `UPDATE "Event" SET "startsAt" = now() + interval '5 minutes', "endsAt" = now() + interval '65 minutes'
      WHERE title = $1 AND "startsAt" BETWEEN now() AND now() + interval '6 days'`,
    [longEvent.title],
  )
  const ofReminders = links.filter(({ kind, url }) => kind === 'event-reminder' && pageKindOf(url) !== 'seat')
  expect(await findHiddenButtons(page, ofReminders)).toEqual([])

  await page.goto(linkOf('event-reminder', 'j'))
  await expectInSight(page.locator('form[action*="/api/join/"] .button-primary'))
})

test('an invitation shows the answer to each press', async ({ page }) => {
  const press = (name: string) => page.getByRole('button', { name }).tap()
  const answer = page.getByRole('main').getByRole('status')
  await emptyWaitlist()
  await page.goto(linkOf('event-announced', 'invitation'))

  await page.locator('main .button-quiet').tap()
  await expect(answer).toContainText(inGerman('If we publish notes, we’ll email them to you.'))
  await expectInSight(answer)

  await press(inGerman('Change my answer'))
  await page.locator('[name=name]').fill('Kim Lee')
  await page.locator('main .button-primary').tap()
  await expectInSight(answer)
  await expectInSight(page.locator('main .button-primary'))
})

test('a field that is missing is not hidden behind the buttons', async ({ page }) => {
  await page.goto(linkOf('guest-asked', 'rsvp'))

  await page.locator('main .button-primary').tap()

  await expect(page.locator('[name=name]')).toBeFocused()
  await expectInSight(page.locator('[name=name]'))
})

test('the offer of future events shows its answer', async ({ page }) => {
  await emptyWaitlist()
  await page.goto(linkOf('rsvp-request', 'rsvp'))
  await page.locator('main .button-primary').tap()
  await expectInSight(page.getByRole('main').getByRole('status'))

  await page.locator('[aria-labelledby=future-events] .button').tap()

  await expect(page).toHaveURL(/chose=invitations/)
  await expectInSight(page.getByRole('main').getByRole('status').last())
})

test('the page for a rating shows the answer to a comment, and to a subscription', async ({ page }) => {
  await page.goto(linkOf('event-thanks', 'feedback'))
  await page.locator('[name=value]').last().tap()

  await page.locator('[name=comment]').fill('Gern wieder.')
  await page.locator('form:has([value=comment]) .button').tap()
  await expectInSight(page.locator('form:has([value=comment])').getByRole('status'))

  await page.locator('form:has([value=subscribe]) .button').tap()
  await expectInSight(page.locator('[aria-labelledby=next] > p:has(strong)'))
})

test('the switch for reminders works without JavaScript, and shows its answer', async ({ page, browser }) => {
  const link = linkOf('event-thanks', 'reminders')
  await page.goto(link)
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])

  await using context = await browser.newContext({ javaScriptEnabled: false })
  const plain = await context.newPage()
  await plain.goto(link)
  for (const checked of [false, true]) {
    await plain.getByRole('switch').tap()
    await expect(plain.getByRole('switch')).toBeChecked({ checked })
    await expect(plain.getByRole('main').getByRole('status')).toBeInViewport()
  }
})

test('a member sees the answer to canceling an RSVP, and to Undo', async ({ page }) => {
  const [name = '', value = ''] = world.cookies.attendee.split('=')
  await page.context().addCookies([{ name, value, url: own.url }])
  await emptyWaitlist()
  await page.goto(own.url + paths.event(world.event.slug))
  const card = page.locator('#rsvp')

  await card.locator('[aria-haspopup=dialog]').tap()
  await card.locator('.button-danger').tap()
  await expect(page).toHaveURL(/said=no/)
  await expectInSight(card)

  await card.locator('.button-primary').tap()
  await expect(page).toHaveURL(/said=yes/)
  await expectInSight(card.getByRole('status'))
})
