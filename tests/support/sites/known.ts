import { type APIRequestContext, expect, request as requests } from '@playwright/test'
import { awaitConfirmMail } from '#tests/support/browser/guest'
import type { Known } from '#tests/support/sites/pages'
import { awaitMail, freshAddress, linkTo, monthlyMeeting, signInByApi } from '#tests/support/sites/site'

/** The sample's past event with notes. */
export const notedEvent = '2023-04-06-coffee-chat-01'

const tokenIn = (link: string) => decodeURIComponent(new URL(link).pathname.split('/').pop() ?? '')

/** The ids of any person and any series, read from the organizers' pages with a separate session. */
async function organized(site: string): Promise<{ personId: string; seriesId: string }> {
  const organizer = await requests.newContext({ baseURL: site, extraHTTPHeaders: { origin: site } })
  await signInByApi(organizer, 'organizer')
  const people = await (await organizer.get('/organize/people')).text()
  const events = await (await organizer.get('/organize/events')).text()
  await organizer.dispose()
  return {
    personId: /people\/([0-9a-f-]{36})/.exec(people)?.[1] ?? '',
    seriesId: /series\/([0-9a-f-]{36})/.exec(events)?.[1] ?? '',
  }
}

/** The short code of a board, which is created on first request. */
async function joinCodeOf(request: APIRequestContext, boardId: string): Promise<string> {
  const board = (await (await request.get(`/api/boards/${boardId}`)).json()) as { joinCode: string }
  return board.joinCode
}

/**
 * Creates an RSVP, a sign-in and offers, to get the tokens for the pages behind mails. `request` must share cookies with the
 * page that opens them.
 */
export async function knowSite(request: APIRequestContext): Promise<Known> {
  const { id, slug } = await monthlyMeeting(request)
  const email = freshAddress('looker')
  const rsvp = await request.post(`/api/events/${slug}/rsvps`, { data: { name: 'Looker', email } })
  expect(rsvp.status()).toBe(202)
  const signIn = await request.post('/api/sign-in', { data: { email } })
  expect(signIn.status()).toBe(202)
  const { request: signInRequest } = (await signIn.json()) as { request: string }
  const said = { kind: 'volunteer', name: 'Looker', help: 'Looking.' }
  const offers = [freshAddress('offerer'), freshAddress('helper')]
  for (const address of offers)
    expect((await request.post('/api/offers', { data: { ...said, email: address } })).status()).toBe(202)
  const [waiting = '', sent = ''] = await Promise.all(
    offers.map(async (address) => tokenIn(linkTo(await awaitMail(request, address, /your offer/), '/offer/'))),
  )
  expect((await request.post(`/api/offers/${sent}`, { data: {} })).status()).toBe(200)
  const reader = freshAddress('reader')
  expect((await request.post('/api/subscriptions', { data: { email: reader } })).status()).toBe(202)
  const subscribeToken = tokenIn(linkTo(await awaitMail(request, reader, /Confirm your subscription/), '/subscribe/'))
  expect((await request.post(`/api/subscriptions/${subscribeToken}`, { data: { action: 'confirm' } })).status()).toBe(
    200,
  )
  const subscribed = await (await request.get(`/subscribe/${subscribeToken}`)).text()
  const seatMail = await awaitConfirmMail(request, email)
  const seat = linkTo(seatMail, '/rsvp/')
  return {
    event: { id, slug },
    notes: notedEvent,
    offerToken: waiting,
    subscribeToken,
    unsubscribeToken: /\/unsubscribe\/([\w.-]+)/.exec(subscribed)?.[1] ?? '',
    // The token begins with the offer's id.
    offerId: sent.split('.')[0] ?? '',
    ...(await organized(new URL(seat).origin)),
    mailId: seatMail.id,
    rsvpToken: tokenIn(seat),
    signInToken: tokenIn(linkTo(await awaitMail(request, email, /Sign in/), '/sign-in/link/')),
    signInRequest,
    joinCode: await joinCodeOf(request, id),
  }
}
