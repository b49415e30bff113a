import { z } from 'zod'
import { offerBody, offerParams } from '#domains/people/offers/schema'
import {
  addressActionBody,
  onOrOffBody,
  providerBody,
  providerParams,
  providerQuery,
  signInBody,
  signInCodeBody,
  signInLinkBody,
} from '#domains/people/person/schema'
import { subscribeBody, subscriptionActionBody, subscriptionParams } from '#domains/people/subscriptions/schema'
import { operation } from '#lib/http/handler/api-operation'
import { linkToken } from '#lib/text/schemas'
import { reportBody } from './schema-conduct-reports.ts'

// Not translated in this file: the API's document stays English.

const emptyObject = z.strictObject({})
const signInRefusals = { 403: ['removed', 'not-a-member'], 422: ['name-needed'] } as const

export const askForSignIn = operation({
  method: 'POST',
  path: '/api/sign-in',
  tag: 'signing in',
  access: 'everyone',
  summary:
    'Requests an email with a sign-in link and code. The answer is the same whether or not the address has an account.',
  form: true,
  body: signInBody,
  examples: [{ email: 'ana@example.org' }],
  answers: { 202: z.strictObject({ request: z.uuid() }) },
  refusals: { 429: ['too-many', 'one-more-press'] },
})

export const signInWithCode = operation({
  method: 'POST',
  path: '/api/sign-in/code',
  tag: 'signing in',
  access: 'link-holders',
  summary: 'Signs in with the six-digit code from an email, in the browser that requested it.',
  form: true,
  body: signInCodeBody,
  examples: [{ request: '4f9d8f52-0a4c-4a3e-9d43-6a2b8f6f1c11', code: '123456', name: 'Ana' }],
  answers: { 200: emptyObject },
  refusals: { ...signInRefusals, 409: ['sign-in-ended'], 422: ['wrong-code', 'name-needed'] },
})

export const signInWithLink = operation({
  method: 'POST',
  path: '/api/sign-in/link',
  tag: 'signing in',
  access: 'link-holders',
  summary: 'Signs in with the link from an email.',
  form: true,
  body: signInLinkBody,
  examples: [{ token: 'the-token-of-the-mail', name: 'Ana' }],
  answers: { 200: emptyObject },
  refusals: { ...signInRefusals, 409: ['sign-in-ended'] },
})

export const startProviderSignIn = operation({
  method: 'POST',
  path: '/api/auth/signin/{provider}',
  tag: 'signing in',
  access: 'everyone',
  summary: 'Starts a sign-in with GitHub, Google or an OpenID Connect provider, if the site has one configured.',
  form: true,
  params: providerParams,
  body: providerBody,
  examples: [{ to: '/events' }],
  // An HTML form is answered with a page that forwards to the sign-in provider (`externalRedirectPage`).
  answers: { 200: { files: { 'application/json': z.strictObject({ to: z.url() }), 'text/html': 'text' } } },
  refusals: { 409: ['provider-down'], 429: ['too-many'] },
})

export const finishProviderSignIn = operation({
  method: 'GET',
  path: '/api/auth/callback/{provider}',
  tag: 'signing in',
  access: 'everyone',
  summary:
    'The redirect URL for sign-in providers. Signs the person in, or redirects to the sign-in form with an error.',
  params: providerParams,
  query: providerQuery,
  answers: {},
  redirects: true,
})

export const endOwnSession = operation({
  method: 'POST',
  path: '/api/sign-out',
  tag: 'signing in',
  access: 'everyone',
  summary:
    'Ends the session of this browser, if there is one, and deletes its cookies for guests, seats and invitations.',
  form: true,
  body: z.object({}),
  examples: [{}],
  answers: { 200: emptyObject },
})

export const offerSomething = operation({
  method: 'POST',
  path: '/api/offers',
  tag: 'offers',
  access: 'everyone',
  summary:
    'Sends the organizers an offer to help, speak or host, or with the side `learn` a request for a talk. Unless a member sends it, its email address must be confirmed first.',
  form: true,
  body: offerBody,
  examples: [
    { kind: 'volunteer', name: 'Ana', email: 'ana@example.org', help: 'Keeping the time.' },
    { kind: 'speaker', name: 'Ana', email: 'ana@example.org', topic: 'Clock skew', about: 'Why two clocks differ.' },
    {
      kind: 'speaker',
      side: 'learn',
      name: 'Bo',
      email: 'bo@example.org',
      topic: 'Clock skew',
      about: 'How bad is it?',
    },
  ],
  answers: {
    201: z.strictObject({ confirmed: z.literal(true) }),
    202: z.strictObject({ confirmed: z.literal(false) }),
  },
  refusals: { 403: ['removed', 'own-address-only'], 429: ['too-many', 'one-more-press'] },
})

export const confirmOfferLink = operation({
  method: 'POST',
  path: '/api/offers/{token}',
  tag: 'offers',
  access: 'link-holders',
  summary: 'Confirms the email address of an offer, with the token from an email’s link.',
  form: true,
  params: offerParams,
  body: z.object({}),
  examples: [{}],
  answers: { 200: z.strictObject({ confirmed: z.literal(true) }) },
  refusals: { 403: ['removed', 'not-a-member'], 404: ['bad-link'] },
})

export const subscribe = operation({
  method: 'POST',
  path: '/api/subscriptions',
  tag: 'subscriptions',
  access: 'everyone',
  summary:
    'Requests emails about future events. Sends one email with a link; the subscription starts when it is confirmed.',
  form: true,
  body: subscribeBody,
  examples: [{ email: 'ana@example.org' }],
  answers: { 202: emptyObject },
  refusals: { 403: ['own-address-only'], 429: ['too-many', 'one-more-press'] },
})

export const answerSubscription = operation({
  method: 'POST',
  path: '/api/subscriptions/{token}',
  tag: 'subscriptions',
  access: 'link-holders',
  summary:
    'Confirms a subscription with the token from the first email, or ends or restores it with that from a later one. The same happens to being a regular.',
  form: true,
  params: subscriptionParams,
  body: subscriptionActionBody,
  examples: [{ action: 'confirm' }, { action: 'unsubscribe' }],
  answers: { 200: z.strictObject({ done: z.enum(['confirm', 'unsubscribe', 'undo']) }) },
  refusals: { 403: ['removed', 'not-a-member'], 404: ['bad-link'], 409: ['undo-expired'] },
})

export const unsubscribeAtOnce = operation({
  method: 'POST',
  path: '/api/unsubscribe/{token}',
  tag: 'subscriptions',
  access: 'link-holders',
  summary:
    'Unsubscribes with one click in a mail program (RFC 8058), and ends being a regular, which a regular is told by email. Accepts any body and any origin, and needs no cookie.',
  params: subscriptionParams,
  identify: false,
  anyOrigin: true,
  answers: { 200: emptyObject },
  refusals: { 404: ['bad-link'] },
})

export const showUnsubscribe = operation({
  method: 'GET',
  path: '/api/unsubscribe/{token}',
  tag: 'subscriptions',
  access: 'everyone',
  summary:
    'Redirects to the page with the unsubscribe button, for mail programs that open the URL in a browser. Changes nothing.',
  params: subscriptionParams,
  identify: false,
  answers: {},
  redirects: true,
})

export const switchRemindersByLink = operation({
  method: 'POST',
  path: '/api/reminders/{token}',
  tag: 'subscriptions',
  access: 'link-holders',
  summary:
    'Turns a person’s reminders and thank-yous on or off. The token comes from the footer of such an email, and works until their address changes.',
  form: true,
  params: z.object({ token: linkToken }),
  body: onOrOffBody,
  examples: [{ to: 'off' }],
  answers: { 200: emptyObject },
  refusals: { 404: ['bad-link'] },
})

export const signInHere = operation({
  method: 'POST',
  path: '/api/local/sign-in',
  tag: 'local mode',
  access: 'local',
  summary: 'Signs in as a sample person with this role.',
  form: true,
  body: z.object({ role: z.enum(['organizer', 'member']) }),
  examples: [{ role: 'member' }],
  answers: { 200: emptyObject },
  refusals: { 404: ['not-found', 'nobody-there'] },
})

export const sendReport = operation({
  method: 'POST',
  path: '/api/reports',
  tag: 'conduct',
  access: 'everyone',
  summary: 'Reports an incident to the organizers, under the code of conduct. Only `what` is required.',
  form: true,
  body: reportBody,
  examples: [{ what: 'Somebody shouted at somebody.', contact: 'ana@example.org' }],
  answers: { 202: emptyObject },
})

export const answerAddressChange = operation({
  method: 'POST',
  path: '/api/address-changes',
  tag: 'account',
  access: 'link-holders',
  summary:
    'Confirms or refuses a change of email address, with the token from an email’s link. Both the old and the new address must confirm.',
  form: true,
  body: addressActionBody,
  examples: [{ token: 'the-token-of-the-mail', action: 'confirm' }],
  answers: { 200: emptyObject },
  refusals: { 409: ['address-change-ended', 'address-taken'] },
})
