import { type APIRequestContext, chromium, type Page } from '@playwright/test'
import { DomUtils, parseDocument } from 'htmlparser2'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { MailKind } from '#domains/mail/payload-and-template-types'
import { mailTemplates } from '#domains/wire'
import { newProgram, siteUrl } from '#tests/site/support/shared-site'
import { chromiumArgs, findChromium } from '#tests/support/browser/chromium'
import { awaitConfirmMail, awaitSeatMail } from '#tests/support/browser/guest'
import { aMeeting, fingerprint, siteDatabase } from '#tests/support/database/dump'
import { everyMail, sendMail } from '#tests/support/mail/every-mail'
import { leaveSite, makeWorld, reachSite, settled } from '#tests/support/roles/world'
import { httpLog, secretsIn } from '#tests/support/sites/log'
import { awaitMail, freshAddress, linksOf, linkTo, mailsTo, type SentMail } from '#tests/support/sites/site'

// Compares the whole database, so nothing else may use the site in the meantime: the files of this folder run in sequence.

let request: APIRequestContext
beforeAll(async () => {
  request = await newProgram()
})
afterAll(() => request.dispose())

test('changes nothing on GET and HEAD of any mailed link', async () => {
  const email = freshAddress('scanner')
  const event = await aMeeting('Links in mail')
  const asked = await request.post(`/api/events/${event.slug}/rsvps`, {
    data: { name: 'Scan', email, topic: 'Prefetching' },
  })
  expect(asked.status()).toBe(202)
  const first = await awaitConfirmMail(request, email)
  const token = new URL(linkTo(first, '/rsvp/')).pathname.split('/').pop() ?? ''
  const act = (action: string) => request.post(`/api/rsvps/${token}`, { data: { action, name: 'Scan' } })
  expect((await act('confirm')).status()).toBe(200)
  await awaitSeatMail(request, email)
  expect((await act('cancel')).status()).toBe(200)
  await awaitMail(request, email, /RSVP canceled/)
  expect((await request.post('/api/sign-in', { data: { email } })).status()).toBe(202)
  await awaitMail(request, email, /Sign in/)

  const links = (await mailsTo(request, email)).flatMap(linksOf).filter((link) => link.startsWith(siteUrl))
  expect(links.length).toBeGreaterThanOrEqual(5)
  // The button about topics leads to the board, which anyone's first look creates.
  expect((await request.get(`/api/boards/${event.id}`)).status()).toBe(200)
  // The job that sent the last email still has to record that.
  const site = await reachSite(siteUrl)
  await settled(site).finally(() => site.client.end())
  const database = await siteDatabase()
  const before = await fingerprint(database)
  const scanner = await newProgram()
  for (const link of links) {
    expect((await scanner.head(link)).status(), link).toBeLessThan(500)
    expect((await scanner.get(link)).status(), link).toBeLessThan(500)
  }
  await scanner.dispose()
  expect(await fingerprint(database)).toEqual(before)
})

/** Every address in an email: in its text, HTML, headers and calendar part. */
function addressesIn({ text, html, headers, attachments }: SentMail): string[] {
  const calendars = attachments.map(({ content }) => content.replace(/\r?\n[ \t]/g, '').replace(/\\[nN]/g, '\n'))
  const sources = [text, html.replaceAll('&amp;', '&'), JSON.stringify(headers), ...calendars]
  const found = sources.flatMap((source) => source.match(/https?:\/\/[^\s<>")\\]+/g) ?? [])
  return [...new Set(found)].filter((address) => new URL(address).origin === siteUrl)
}

/**
 * Gets an address, and names the kind of its page: the address without its ids and tokens, and the page's buttons. Pages of one
 * kind run the same scripts. Null for a file.
 */
async function kindOfPageAt(address: string): Promise<string | null> {
  const answer = await fetch(address)
  const text = await answer.text()
  expect(answer.status, address).toBeLessThan(500)
  if (!answer.headers.get('content-type')?.startsWith('text/html')) return null

  const main = DomUtils.getElementsByTagName('main', parseDocument(text))
  const buttons = DomUtils.getElementsByTagName('button', main).map((button) => DomUtils.textContent(button))
  const shown = answer.url.includes('/sign-in?') ? answer.url : address
  return [shown, ...new Set(buttons)].join(' ').replaceAll(/[\w.%~-]*\d[\w.%~-]*/g, '*')
}

/** Opens a page as a new visitor would, with scripts, but presses nothing. Returns its status. */
async function openPage(page: Page, address: string): Promise<number> {
  await page.context().clearCookies()
  const answer = await page.goto(address)
  // Scripts have run once the browser has nothing left to do.
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)))

  return answer?.status() ?? 0
}

test('changes nothing when a scanner opens every link of every kind of email, also with scripts', async () => {
  expect(Object.keys(everyMail).toSorted(), 'add new kinds to tests/support/mail/every-mail.ts').toEqual(
    Object.keys(mailTemplates).toSorted(),
  )
  const site = await reachSite(siteUrl)
  // No request leaves this machine. Routes would do that too, but without them the browser keeps scripts in its cache.
  const args = [...chromiumArgs, '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
  const browser = await chromium.launch({ executablePath: findChromium() ?? '', args })
  const scanner = await newProgram()
  try {
    const world = await makeWorld(site)
    const kinds = new Map<string, string>()
    for (const [kind, make] of Object.entries(everyMail))
      for (const due of await make({ site, world })) kinds.set(await sendMail(site, kind as MailKind, due), kind)
    let mails: SentMail[] = []
    await expect
      .poll(
        async () => {
          const all = (await (await request.get('/api/local/mail')).json()) as SentMail[]
          mails = all.filter(({ id }) => kinds.has(id))
          const arrived = new Set(mails.map(({ id }) => id))
          return [...kinds].flatMap(([id, kind]) => (arrived.has(id) ? [] : [kind]))
        },
        { message: 'kinds that did not arrive', timeout: 60_000 },
      )
      .toEqual([])
    const links = [...new Set(mails.flatMap(addressesIn))]
    expect(links.length).toBeGreaterThan(40)

    // All that reading may write: the first look at a board creates it.
    for (const link of links.filter((link) => link.endsWith('/board') || link.includes('/seat/')))
      expect((await request.get(link)).status(), link).toBe(200)
    expect((await request.get(`/api/boards/${world.event.id}`)).status()).toBe(200)
    const database = await siteDatabase()
    const page = await browser.newPage()
    await settled(site)
    const before = await fingerprint(database)
    const opened = new Set<string>()
    // A few at a time, so that a failure says where to look.
    for (let at = 0; at < links.length; at += 6) {
      const some = links.slice(at, at + 6)
      for (const link of some) {
        expect((await scanner.head(link)).status(), link).toBeLessThan(500)
        const kind = await kindOfPageAt(link)
        if (kind === null || opened.has(kind)) continue

        opened.add(kind)
        expect(await openPage(page, link), link).toBeLessThan(500)
      }
      expect(await fingerprint(database), some.join('\n')).toEqual(before)
    }
    expect(opened.size).toBeGreaterThan(20)
  } finally {
    await Promise.all([browser.close(), scanner.dispose()])
    await leaveSite(site)
  }
})

test('changes nothing for a known address, and answers as for an unknown one', async () => {
  const event = await aMeeting('A known address')
  const known = freshAddress('known')
  await request.post(`/api/events/${event.slug}/rsvps`, { data: { name: 'Known', email: known } })
  const mail = await awaitConfirmMail(request, known)
  const token = new URL(linkTo(mail, '/rsvp/')).pathname.split('/').pop() ?? ''
  await request.post(`/api/rsvps/${token}`, { data: { action: 'confirm', name: 'Known' } })
  await awaitSeatMail(request, known)

  const post = async (email: string) => {
    const stranger = await newProgram()
    const answer = await stranger.post(`/api/events/${event.slug}/rsvps`, {
      data: { name: 'Mallory', email, topic: 'Pranks' },
    })
    const said = {
      status: answer.status(),
      body: await answer.text(),
      headers: Object.keys(answer.headers()).toSorted(),
    }
    await stranger.dispose()
    return said
  }
  const database = await siteDatabase()
  const outbox = [
    'public."RsvpRequest"',
    'public."OutgoingMail"',
    'public."LocalMail"',
    'public."RateLimit"',
    'graphile_worker._private_jobs',
  ]
  const before = await fingerprint(database, outbox)
  const one = await post(known)
  const other = await post(freshAddress('unknown'))
  expect(one).toEqual(other)
  expect(one.status).toBe(202)
  expect(await fingerprint(database, outbox)).toEqual(before)
})

test('keeps addresses, tokens, codes and cookies out of the log', async () => {
  const { found, looked } = await secretsIn(httpLog, await siteDatabase())
  expect(
    Object.values(looked).every((count) => count > 0),
    'there are some to look for',
  ).toBe(true)
  expect(found).toEqual([])
})
