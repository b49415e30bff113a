import type { ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import type { ReactNode } from 'react'
import { prerenderToNodeStream } from 'react-dom/static'
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest'
import FeedbackPage from '#app/(account)/feedback/[token]/page.tsx'
import InvitationPage from '#app/(account)/invitation/[token]/page.tsx'
import JoinPage from '#app/(account)/j/[token]/page.tsx'
import RsvpPage from '#app/(account)/rsvp/[token]/page.tsx'
import ConductPage from '#app/(site)/conduct/page.tsx'
import PrivacyPage from '#app/(site)/privacy/page.tsx'
import { feedbackTokenScope } from '#domains/events/feedback/schema'
import { invitationToken } from '#domains/events/invitations/mail'
import { meetingLinkTokenScope } from '#domains/events/meeting-links/api'
import { getSiteTextsWithResolvedLinks } from '#domains/resources/mentions/queries'
import { createSite, saveAccessSettings, saveSiteText } from '#domains/site/store'
import type { SiteAccess } from '#domains/site/view'
import { visitor } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { makeToken } from '#lib/auth/token'
import { db, transaction } from '#lib/db/client'
import { asPrismaJson } from '#lib/db/json'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { renderMarkdownOrThrow } from '#lib/markdown/render'
import { aPage } from '#tests/integration/support/mentions'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, aRequest, day, fromNow, hour, valued } from '#tests/support/community/factories'

// The pages that stay open on a site for members only.

// Other files have loaded these modules without the mocks, or load them after this one.
vi.hoisted(() => vi.resetModules())
afterAll(() => void vi.resetModules())

const browser = vi.hoisted(() => ({ cookie: '' }))
vi.mock('next/headers', () => ({ headers: async () => new Headers(browser), cookies: async () => browser.cookie }))
vi.mock('next/navigation', () => ({ useRouter: () => ({}) }))

const setAccess = (access: SiteAccess) => transaction((tx) => saveAccessSettings(tx, { access }))

beforeEach(async () => {
  browser.cookie = ''
  await createSite(db(), { name: 'Tea Club', stage: 'ready' })
})

async function signIn(): Promise<void> {
  const { sessionId } = await aMember('Mia')
  browser.cookie = (await sessionCookie(sessionId ?? '')).split(';')[0] ?? ''
}

type Page = (props: {
  params: Promise<{ token: string }>
  searchParams: Promise<Record<string, never>>
}) => Promise<ReactNode>

function htmlOf(page: Page, token = ''): Promise<string> {
  const context = { response: { headersSent: true } as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
  return withRequestContext(context, async () => {
    const tree = await page({ params: Promise.resolve({ token }), searchParams: Promise.resolve({}) })
    return text((await prerenderToNodeStream(tree)).prelude)
  })
}

async function aPicture(): Promise<string> {
  const bytes = new Uint8Array(1)
  const { id } = await db().picture.create({ data: { id: newId(), large: bytes, small: bytes, width: 9, height: 9 } })
  return id
}

/** The links of Ana, who has a seat at an event that is about to start, and has a picture wherever one can be. */
async function anasLinks() {
  const picture = await aPicture()
  const summary = `Bring tea.\n\n![The room](/pictures/${picture})`
  await db().venue.create({ data: { place: 'The library', photoId: picture } })
  const event = await anEvent({
    startsAt: fromNow(hour / 12),
    endsAt: fromNow(hour),
    mode: 'hybrid',
    place: 'The library',
    coverId: picture,
    with: [{ name: 'Bo', picture: `/pictures/${picture}` }],
    summary,
    summaryTree: asPrismaJson(renderMarkdownOrThrow(summary).tree),
  })
  await anEvent()

  const email = 'ana@example.org'
  const { link } = await aRequest(event, email)
  valued(await actByRsvpLink(visitor, link, { action: 'confirm' }, 'a test'))
  const { id, personId } = await db().rsvp.findFirstOrThrow()
  await db().invitation.create({ data: { eventId: event.id, email } })

  return {
    rsvp: link,
    secondRsvp: (await aRequest(event, email, { name: 'Cy' })).link,
    invitation: invitationToken(event, { id: personId, email }),
    join: makeToken(id, fromNow(day), meetingLinkTokenScope({ eventId: event.id, generation: 0 })),
    feedback: makeToken(id, fromNow(day), feedbackTokenScope({ eventId: event.id, email })),
  }
}

/** The addresses in a page that need a session, other than links to pages, which lead through the sign-in. */
const refusedAddressesIn = (html: string) =>
  html.match(/\/pictures\/[\w-]+|\/api\/events\/[^"]+|\/calendar\.ics/g) ?? []

describe('the page of an emailed link', () => {
  it.each([
    ['rsvp', RsvpPage, 'Add to Google Calendar'],
    ['secondRsvp', RsvpPage, 'Open my RSVP'],
    ['invitation', InvitationPage, 'Bring tea.'],
    ['join', JoinPage, 'action="/api/join/'],
    ['feedback', FeedbackPage, 'See the next event'],
  ] as const)('refers to nothing that needs a session: %s', async (name, page, content) => {
    const token = (await anasLinks())[name]
    expect(refusedAddressesIn(await htmlOf(page, token))).not.toEqual([])

    await setAccess('members')
    const html = await htmlOf(page, token)
    expect(refusedAddressesIn(html)).toEqual([])
    expect(html).toContain(content)
    expect(html).toContain('src="/covers/tables/')
  })

  it('leads an invited guest to the call through the sign-in', async () => {
    const { invitation } = await anasLinks()
    await setAccess('members')

    expect(await htmlOf(InvitationPage, invitation)).toMatch(/href="\/sign-in\?to=%2Fevents%2F[^>]*>Sign in to join/)
  })

  it('shows a member the pictures, but no form for another address', async () => {
    const { secondRsvp } = await anasLinks()
    await setAccess('members')
    await signIn()

    const html = await htmlOf(RsvpPage, secondRsvp)
    expect(html).toContain('src="/pictures/')
    expect(html).not.toContain('Use another email address')
  })
})

describe('the policies', () => {
  beforeEach(async () => {
    const policy = `Read [[Clocks|the rules]].\n\n[![A plan](/pictures/${await aPicture()})](https://example.org/plan)`
    await transaction(async (tx) => {
      for (const key of ['conduct', 'privacy', 'imprint'] as const)
        await saveSiteText(tx, key, renderMarkdownOrThrow(policy))
      await saveSiteText(tx, 'about', renderMarkdownOrThrow('We build zeppelins.'))
    })
    await setAccess('members')
  })

  it.each([
    ['conduct', ConductPage],
    ['privacy', PrivacyPage],
  ])('have no pictures, and are the same whether or not a wiki link has a target: %s', async (_name, page) => {
    const before = await htmlOf(page as Page)
    await aPage('Clocks')

    expect(await htmlOf(page as Page)).toBe(before)
    expect(before.replaceAll('<!-- -->', '')).toContain('Read the rules.')
    expect(before).not.toMatch(/clocks|\/pictures\//i)
    expect(before).toContain('>A plan</a>')
  })

  it('come without the site’s other texts', async () => {
    expect(JSON.stringify(await getSiteTextsWithResolvedLinks(visitor))).not.toContain('zeppelins')
  })

  it('are whole for a member', async () => {
    await aPage('Clocks')
    await signIn()

    expect(await htmlOf(ConductPage as Page)).toMatch(/href="\/resources\/clocks".*src="\/pictures\//s)
  })
})
