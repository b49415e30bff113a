import { expect, it } from 'vitest'
import { requestRsvp, rsvpAsMember } from '#domains/events/rsvp/commands'
import { resendRsvpLink } from '#domains/events/rsvp/resend-link'
import { confirmNotesRequest, requestNotesByEmail } from '#domains/notes/emails/email-requests'
import { confirmOrRefuseEmailChange, requestAddressChange } from '#domains/people/account/email-change'
import { requestSignIn, signInByLink } from '#domains/people/commands'
import { confirmOffer, submitOffer } from '#domains/people/offers/commands'
import { applySubscriptionLinkAction, requestSubscription } from '#domains/people/subscriptions/commands'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import type { Result } from '#lib/result'
import { changeAddress } from '#tests/integration/support/change-address'
import { deliver, mailbox, tokenIn } from '#tests/integration/support/mails'
import { actByRsvpLink } from '#tests/integration/support/rsvp-link'
import { aMember, anEvent, codeOf, valued } from '#tests/support/community/factories'

const email = 'ana@example.org'
const name = 'Ana'

type Request = { ask: (slug: string) => Promise<Result<unknown>>; use: (token: string) => Promise<Result<unknown>> }

const requests = Object.entries<Request>({
  'sign-in': {
    ask: () => requestSignIn({ email }, 'a laptop'),
    use: (token) => signInByLink({ token, name }, 'a test'),
  },
  RSVP: {
    ask: (slug) => requestRsvp(slug, { name, email }),
    use: (token) => actByRsvpLink(visitor, token, { action: 'confirm' }, 'a test'),
  },
  'Email me my link': {
    ask: (slug) => resendRsvpLink(slug, email),
    use: (token) => actByRsvpLink(visitor, token, { action: 'cancel' }, 'a test'),
  },
  subscription: {
    ask: () => requestSubscription({ email }),
    use: (token) => applySubscriptionLinkAction(token, 'confirm'),
  },
  notes: { ask: (slug) => requestNotesByEmail(slug, { email }), use: confirmNotesRequest },
  offer: {
    ask: () => submitOffer(visitor, { kind: 'volunteer', name, email, help: 'All.' } as never),
    use: confirmOffer,
  },
})

/** Lets a guest ask once, and reads the token of the email's button. */
async function askOnce(ask: Request['ask']) {
  const [ana, event] = [await aMember(name), await anEvent({ mode: 'in-person', place: 'Back room' })]
  valued(await rsvpAsMember(ana, event.id))
  await deliver()
  valued(await ask(event.slug))
  await deliver()
  const [token] = /[\da-f-]{36}\.\w+\.[\w-]+/.exec((await mailbox(email))[0]?.text ?? '') ?? []
  if (!token) throw new Error('The email has no link.')
  return { ana, event, token }
}

it.each(requests)('%s: the first link works after asking again, also past the limit', async (_kind, { ask, use }) => {
  const { event, token } = await askOnce(ask)
  for (let round = 0; round < 4; round++) valued(await ask(event.slug))
  await deliver()
  expect(codeOf(await use(token))).toBe('ok')
})

it.each(requests)('%s: a change of address ends the link', async (_kind, { ask, use }) => {
  const { ana, token } = await askOnce(ask)
  await changeAddress(ana, 'new@example.org')
  expect(codeOf(await use(token))).toMatch(/^(bad-link|sign-in-ended)$/)
})

it.each([false, true])(
  'keeps the links and answers of a change of address (old mailbox gone: %s)',
  async (oldIsGone) => {
    const ana = await aMember(name)
    const wanted = { email: 'new@example.org', oldIsGone }
    valued(await requestAddressChange(ana, wanted))
    await deliver()
    for (const [mail] of [await mailbox(wanted.email), await mailbox(email)]) {
      valued(await requestAddressChange(ana, wanted))
      valued(await confirmOrRefuseEmailChange({ token: tokenIn(mail, 'address'), action: 'confirm' }))
    }
    expect(await db().person.findMany()).toMatchObject([{ email: wanted.email }])
  },
)
