import { type Browser, expect, type Locator, type Page } from '@playwright/test'
import sharp from 'sharp'
import { newId } from '#lib/ids'
import { secondThursdayOf } from '#tests/e2e/evening/community'
import { pressInMail } from '#tests/e2e/evening/mailbox'
import {
  button,
  expectToRead,
  press,
  propose,
  type Someone,
  someone,
  untilSaved,
  type WithLaptop,
  type WithPhone,
} from '#tests/e2e/evening/people'
import { test } from '#tests/e2e/evening/setup'
import { choosePhase } from '#tests/e2e/support/board-page'
import { publishFromReview } from '#tests/e2e/support/notes-draft'
import { phone as phoneScreen } from '#tests/e2e/support/screen'
import { codeIn, expectSeatSaved, guestWords } from '#tests/support/browser/guest'
import { insertion } from '#tests/support/database/rows'
import type { Clock } from '#tests/support/sites/clock'
import type { OwnSite } from '#tests/support/sites/own-site'
import { mailsTo } from '#tests/support/sites/site'

// An online evening behind the sign-in. Members follow emails and visible buttons. Its texts have one word that a stranger
// must never read.

const word = 'Xylocarpus'
const topic = `${word} retries & “budgets”`
const note = `Add jitter to ${word}.`
const tonight = (time: string) => new Date(`${secondThursdayOf('01')}T${time}Z`)

let site: OwnSite
let clock: Clock
let callUrl: string
/** The organizer. */
let olga: WithPhone & WithLaptop
/** Is added by Olga, and invited. */
let ivan: WithPhone & WithLaptop
/** Has an address at the listed domain, and only the event's link. */
let dora: WithPhone
/** A stranger. */
let sam: Someone

/** Every address that a member's browser has read, and those of them that failed. */
const seen = new Set<string>()
const failed: string[] = []

test.beforeEach(async ({ evening }) => {
  site = evening.site
  clock = evening.clock
  callUrl = `${site.url}/robots.txt`

  const { withPhone, withoutScreen, aPhone, aLaptop } = evening
  olga = { ...(await withPhone('Olga')), laptop: await aLaptop() }
  ivan = { ...(await withPhone('Ivan')), laptop: await aLaptop() }
  sam = await withoutScreen('Sam')

  const phone = await aPhone()
  dora = { ...someone('Dora', phone.request, 'dora@team.example.org'), phone }
})

test('a members-only evening runs from the invitation to the notes, and a stranger reads nothing', async ({
  browser,
}) => {
  await test.step('Olga starts a community for members only', startCommunity)
  await test.step('she adds Ivan, and invites him to an event with a cover', invite)
  await test.step('Ivan saves his seat without signing in, and signs in to propose a topic', saveSeat)
  await test.step('Dora follows a link to the event, and joins by her domain in six steps', joinByDomain)
  await test.step('Join opens the call, and the board after one sign-in', arrive)
  await test.step('one more step leads from the wall to the board without JavaScript', () => comeFromWall(browser))
  await test.step('they discuss, and Olga publishes the notes', meet)
  await test.step('Ivan reads them from his thank-you', readNotes)
  await test.step('Sam tries every address that a member has read', tryEverything)
  await test.step('Dora signs out in another tab, and her board leads to the sign-in', signOut)
  await test.step('a member asks for the notes, and has nothing to confirm', askForNotes)
  await test.step('Olga’s phone has Block in the first screen of a colleague who never signed in', findBlock)
})

function watch(device: Page): void {
  device.on('response', (answer) => {
    const { pathname, search } = new URL(answer.url())
    const kind = answer.request().resourceType()
    if (answer.request().method() === 'GET') seen.add(pathname + search)

    // The router's 401 is how a link to a page gets to the sign-in.
    if (answer.status() >= 400 && !search.includes('_rsc')) failed.push(`${answer.status()} ${kind} ${pathname}`)
  })
}

/** Signs in on the page that a link has led to, with the code from the newest email. */
async function signIn({ email }: Someone, device: Page): Promise<void> {
  const codes = async () =>
    (await mailsTo(device.request, email)).flatMap(({ text }) => /^ {4}(\d{6})$/m.exec(text)?.[1] ?? [])
  const earlier = await codes()

  await expectToRead(device, 'This site is for members only.')
  await expect(button(device.getByRole('banner'), 'Sign in')).toBeHidden()
  await device.getByLabel('Email', { exact: true }).fill(email)
  await press(device, 'Email me a link')

  await expect.poll(async () => (await codes()).length).toBe(earlier.length + 1)
  await device.getByLabel('Code').fill((await codes()).find((code) => !earlier.includes(code)) ?? '')
  await expect(device.getByLabel('Code')).toBeHidden()
}

/** A newcomer's first sign-in. A step is a press, a field or the visit to the mailbox, and none may need scrolling. */
async function joinAsNewcomer({ name, email, mail }: Someone, phone: Page, { hasScripts = true } = {}): Promise<void> {
  const main = phone.getByRole('main')

  async function use(control: Locator, text?: string): Promise<void> {
    await expect(control).toBeInViewport({ ratio: 1 })
    await expect(main.locator('[role=alert], [aria-invalid=true]')).toHaveCount(0)
    await (text === undefined ? control.click() : control.fill(text))
  }

  await expectToRead(phone, 'Use your work email address')
  await use(main.getByLabel('Email', { exact: true }), email)
  await use(button(main, 'Email me a link'))
  const code = codeIn(await mail(/Sign in/))
  await use(main.getByLabel('Code'), code)
  if (!hasScripts) await use(button(main, 'Sign in'))
  await use(main.getByLabel('Your name'), name)
  await use(button(main, 'Sign in on this device'))
}

async function startCommunity() {
  const { laptop } = olga
  await laptop.goto('/welcome')
  await laptop.getByLabel('Community name').fill('Platform Guild')
  await laptop.getByLabel('Your name').fill(olga.name)
  await laptop.getByRole('main').getByLabel('Your email').fill(olga.email)

  await expect(laptop.getByLabel('Email domains')).toBeHidden()
  await laptop.getByRole('radio', { name: /^Members only/ }).check()
  await laptop.getByLabel('Email domains').fill('@Team.example.org')
  await press(laptop, 'Start my community')
  await expect(button(laptop, 'Create your first event')).toBeVisible()

  for (const device of [olga.phone, olga.laptop, ivan.phone, ivan.laptop, dora.phone]) watch(device)
}

async function invite() {
  const { laptop } = olga
  await press(laptop, 'Create your first event')
  await laptop.getByLabel('Title').fill(`${word} coffee`)
  await laptop.getByLabel('Date').fill(secondThursdayOf('01'))
  await laptop.getByLabel('Start', { exact: true }).fill('18:00')
  await laptop.getByLabel('End', { exact: true }).fill('19:00')
  await laptop.getByLabel('Format').selectOption('Online')
  await laptop.getByRole('textbox', { name: 'Link to join' }).fill(callUrl)

  const cover = sharp({ create: { width: 900, height: 600, channels: 3, background: '#a04020' } }).jpeg()
  const file = { name: 'cover.jpg', mimeType: 'image/jpeg', buffer: await cover.toBuffer() }
  await laptop.locator('input[name=cover]').setInputFiles(file)
  await laptop.getByLabel('What the cover shows').fill('People around a table')
  await press(laptop, 'Save draft')
  await press(laptop, 'Publish')
  await expectToRead(laptop, /^Published/)
  const overview = laptop.url()

  await laptop.goto('/organize/people/new')
  await laptop.getByLabel('Their name').fill(ivan.name)
  await laptop.getByLabel('Their email').fill(ivan.email)
  await laptop.getByLabel('Yes, they agreed').check()
  await press(laptop, 'Add them')
  await expect(laptop).toHaveURL(/show=subscribers/)

  await laptop.goto(overview)
  await press(laptop, 'Write the invitation')
  await press(laptop, 'Send to 1 subscriber now')
}

async function saveSeat() {
  const { phone } = ivan
  const invitation = await ivan.mail(/invited/)
  expect(invitation.html).not.toMatch(/\/pictures\/|\/covers\/(?!tables)/)

  await pressInMail(phone, invitation, /^Save my seat/)
  await press(phone, guestWords.saveSeat)
  await expectSeatSaved(phone)

  await pressInMail(phone, await ivan.mail(/seat is saved/), /^See the topics/)
  await signIn(ivan, phone)
  await expect(phone).toHaveURL(/\/board$/)
  await propose(phone, topic)
}

async function joinByDomain() {
  const { phone } = dora
  const link = `${ivan.phone.url().replace(/\/board.*/, '')}?from=chat#rsvp`

  await phone.goto(link)
  await joinAsNewcomer(dora, phone)

  await expect(phone).toHaveURL(link)
  await press(phone.locator('#rsvp'), guestWords.saveSeat)
  await dora.mail(/seat is saved/)
}

async function arrive() {
  const { laptop } = ivan
  await clock.jumpTo(tonight('17:05'))
  await pressInMail(laptop, await ivan.mail(/Starting soon/), /^Join/)
  await expectToRead(laptop, 'The meeting isn’t open yet.')
  await clock.skipTo(tonight('17:50'))

  const [call] = await Promise.all([laptop.context().waitForEvent('page'), press(laptop, guestWords.join)])
  await expect(call).toHaveURL(callUrl)
  await call.close()

  await signIn(ivan, laptop)
  await expect(laptop).toHaveURL(/\/board$/)
  await untilSaved(laptop, () => press(laptop, `Vote for ${topic}`))
}

async function comeFromWall(browser: Browser) {
  const wall = await (await ivan.laptop.request.get(`${ivan.laptop.url()}/screen`)).text()
  const [link = ''] = /\/b\/\w+/.exec(wall) ?? []
  const options = { viewport: phoneScreen, javaScriptEnabled: false, reducedMotion: 'reduce' } as const
  await using context = await browser.newContext({ baseURL: site.url, ...options })
  const phone = await context.newPage()

  await phone.goto(link)
  await joinAsNewcomer(someone('Pat', phone.request, 'pat@team.example.org'), phone, { hasScripts: false })

  await expect(phone).toHaveURL(/\/board$/)
  await expectToRead(phone, topic)
}

async function meet() {
  const board = ivan.laptop.url()
  await clock.skipTo(tonight('18:01'))
  for (const device of [olga.laptop, dora.phone]) await device.goto(board)
  await olga.phone.goto(`${board}/screen`)
  await signIn(olga, olga.phone)

  await untilSaved(olga.laptop, () => press(olga.laptop, 'Start voting'))
  await untilSaved(dora.phone, () => press(dora.phone, `Vote for ${topic}`))
  await press(olga.laptop, 'Start the discussion')
  await ivan.laptop.getByLabel(`Add a note to ${topic}`).fill(note)
  await press(ivan.laptop, 'Add')
  await expectToRead(dora.phone, note)
  await expectToRead(olga.phone, topic)

  await choosePhase(olga.laptop, 'Closing round…')
  await untilSaved(olga.laptop, () => press(olga.laptop, 'Start closing round'))
  await press(olga.laptop, 'Review the notes')
  await expect(olga.laptop.getByRole('article')).toContainText(note)
  await expect(olga.laptop.getByRole('main')).not.toContainText(/\bweb\b|Anyone can/)
  await publishFromReview(olga.laptop, 'All members')
  await expectToRead(olga.laptop, /^Published\./)
  await press(olga.laptop, 'Send now')
}

async function readNotes() {
  await pressInMail(ivan.phone, await ivan.mail(/^Thanks for coming/), /notes/)

  await expectToRead(ivan.phone, note)
  expect(failed).toEqual([])
}

async function tryEverything() {
  const addresses = [...seen].filter((address) => !/^\/(?:invitation|seat|j)\//.test(address))
  expect(addresses.filter((address) => /^\/(?:pictures|notes|api\/boards)\//.test(address)).length).toBeGreaterThan(2)

  for (const address of addresses) {
    const answer = await sam.api.get(address)
    const text = await answer.text()

    // The sign-in repeats the address to return to, which has the word in lower case.
    expect(text, address).not.toContain(word)
    if (address.startsWith('/pictures/')) expect(answer.status(), address).toBe(401)
  }
}

async function signOut() {
  const { phone } = dora
  const board = new URL(phone.url()).pathname

  await phone.request.post('/api/sign-out', { data: {} })

  await expect(phone).toHaveURL(`/sign-in?to=${encodeURIComponent(board)}`)
}

async function askForNotes() {
  const [event] = await site.rows<{ slug: string }>('SELECT slug FROM "Event"')
  const answer = await olga.phone.request.post(`/api/events/${event?.slug}/notes-requests`, {
    data: { email: olga.email },
  })

  expect(answer.status()).toBe(202)
  expect((await olga.mail(/^Notes:/)).text).toContain(note)
}

async function findBlock() {
  const agreed = { source: 'home', askedAt: tonight('12:00'), confirmedAt: tonight('12:00') }
  const id = newId()
  const [text, values] = insertion('Subscription', { id, email: 'max@team.example.org', ...agreed })
  await site.rows(text, ...values)

  await olga.phone.goto(`/organize/people/${id}`)
  await expect(button(olga.phone, 'Block this person')).toBeInViewport()
}
