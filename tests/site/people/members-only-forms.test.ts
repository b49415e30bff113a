import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { paths } from '#lib/paths'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { siteUrl } from '#tests/site/support/shared-site'
import { query } from '#tests/support/database/dump'
import { ask } from '#tests/support/roles/ask'
import { freshAddress, mailsTo } from '#tests/support/sites/site'

// The forms of a site for members only. Closes the shared site while it runs.

async function setAccess(access: 'members' | 'public'): Promise<void> {
  await query('UPDATE "Site" SET access = $1', access)

  // `expect.poll` works only inside a test.
  const outcome = access === 'public' ? '200' : 'members-only'
  await vi.waitUntil(async () => (await ask(`${siteUrl}/api/events`, '')) === outcome, 20_000)
}

beforeAll(() => setAccess('members'))
afterAll(() => setAccess('public'))

describe('the sign-in', () => {
  const paper = `${siteUrl}/${'paper'.repeat(50)}`
  const longQuery = new URLSearchParams({ text: `${'Clocks drift apart. '.repeat(55)}${paper}` })
  const wayBackOf = (page: PlainPage) => page.find('main input[name=to]').getAttribute('value')

  async function askForLink(page: PlainPage, email: string): Promise<void> {
    page.fill('Email', email, page.find('main'))
    await page.press('Email me a link')
  }

  it('tells a stranger to check their email, but sends none', async () => {
    const email = freshAddress('stranger')
    const page = await aPlainPage()
    await page.goto('/')

    await askForLink(page, email)

    expect(page.text()).toContain('Check your email')
    const dropped = 'SELECT 1 FROM "OutgoingMail" WHERE recipient = $1 AND "droppedAt" IS NOT NULL'
    await expect.poll(() => query(dropped, email)).toHaveLength(1)
    expect(await mailsTo(page.request, email)).toEqual([])
  })

  it('leads back to the page of a link whose query is too long to keep', async () => {
    const page = await aPlainPage()
    await page.goto(`/events?${longQuery}`)

    expect(wayBackOf(page)).toBe('/events')
  })

  it('keeps the link in a long suggestion, also after a refused address', async () => {
    const page = await aPlainPage()
    await page.goto(`/suggest?${longQuery}`)

    await askForLink(page, 'sam@typo')

    expect(page.url).toContain('draft=')
    expect(wayBackOf(page)).toContain(encodeURIComponent(paper))
  })
})

describe('an organizer', () => {
  async function add(email: string, consent: 'Yes, they agreed' | 'Ask them first'): Promise<PlainPage> {
    const page = await aPlainPage('organizer')
    await page.goto(paths.organizePeople())
    await page.follow('Add someone')
    expect(page.text()).toContain('can read the whole site')

    page.fill('Their email', email)
    page.check(consent)
    await page.press('Add them')
    return page
  }

  async function openPerson(page: PlainPage, email: string): Promise<void> {
    await page.goto(paths.organizePeople({ q: email }))
    await page.follow(/./, page.find('tbody tr', email))
  }

  it('takes back an address that was only asked', async () => {
    const email = freshAddress('typo')
    const page = await add(email, 'Ask them first')
    await page.goto(paths.organizePeople({ q: email }))
    expect(page.text()).toContain('Asked, but not confirmed')

    await page.press(`Remove ${email}`)
    expect(page.text()).toContain('Removed.')

    await page.goto(paths.organizePeople({ q: email }))
    expect(page.text()).not.toContain('Asked, but not confirmed')
  })

  it('removes a subscriber, who stays a member and can still be erased', async () => {
    const email = freshAddress('max')
    const page = await add(email, 'Yes, they agreed')
    await openPerson(page, email)

    await page.confirm('Remove subscriber')
    expect(page.text()).toContain('They’re still a member.')

    await openPerson(page, email)
    expect(page.findAll('button', 'Remove subscriber')).toEqual([])
    await page.follow('Erase their data')
    expect(page.findAll('input', 'Type their email address to confirm')).toHaveLength(1)
    await page.follow('Back to this person')
    expect(page.text()).toContain('Block this person')
  })

  it('blocks someone who has never signed in', async () => {
    const email = freshAddress('noor')
    const page = await add(email, 'Yes, they agreed')
    await openPerson(page, email)

    await page.confirm('Block this person')

    expect(page.text()).toContain('Unblock this person')
    expect(await query('SELECT 1 FROM "Person" WHERE email = $1 AND "removedAt" IS NOT NULL', email)).toHaveLength(1)
    await page.goto(paths.organizePeople({ q: email }))
    expect(page.text('tbody tr', email)).toContain('Blocked')
  })

  it('blocks an address that isn’t listed', async () => {
    const page = await aPlainPage('organizer')
    await page.goto(paths.organizePeople())
    await page.follow('Block someone who isn’t listed')

    page.fill('Address to block', freshAddress('kim'))
    await page.press('Block')

    expect(page.text()).toContain('Unblock this person')
  })
})
