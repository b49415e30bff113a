// What a stranger may request on a site for members only. Whatever `isOpenPath` doesn't list needs a member.

/**
 * `*` is one segment of letters, digits, `_`, `.` and `-`. Nothing is decoded, so Next can't read a listed path as
 * another one.
 */
function matcherOf(patterns: readonly string[]): (path: string) => boolean {
  const sources = patterns.map((pattern) => pattern.replaceAll('.', '\\.').replaceAll('*', '\\w[\\w.-]*'))
  const expression = new RegExp(`^(?:${sources.join('|')})$`)

  return (path) => expression.test(path)
}

const signingIn = [
  '/sign-in',
  '/sign-in/code',
  '/sign-in/link/*',
  '/api/sign-in',
  '/api/sign-in/code',
  '/api/sign-in/link',
  '/api/auth/signin/*',
  '/api/auth/callback/*',
  '/api/sign-out',
  // It confirms a deletion to someone who no longer has an account. Otherwise it asks for a sign-in itself.
  '/settings/delete',
  // It asks for a sign-in itself, after shortening a shared text so that its link fits into the way back.
  '/suggest',
]

const policies = ['/privacy', '/conduct', '/api/reports']

const aroundEveryPage = [
  '/logo',
  '/translations/*',
  '/api/theme',
  '/manifest.webmanifest',
  '/covers/tables/*',
  '/robots.txt',
]

/** Each has a guard of its own, or says nothing about the community. */
const operating = [
  '/api/health',
  '/welcome',
  '/local/mail',
  '/local/sign-in/*',
  '/local/empty',
  '/local/empty-route',
  '/api/local/mail',
  '/api/local/sign-in',
]

/** The pages behind emailed links, each with its form, and the routes that take a secret. */
const withOwnSecret = [
  ...['/address/*', '/api/address-changes'],
  ...['/feedback/*', '/api/feedback/*'],
  ...['/invitation/*', '/api/invitations/*', '/api/invitations/*/decline'],
  ...['/j/*', '/api/join/*'],
  ...['/notes-request/*', '/api/notes-requests/*'],
  ...['/offer/*', '/api/offers/*'],
  ...['/reminders/*', '/api/reminders/*'],
  ...['/rsvp/*', '/api/rsvps/*', '/api/future-events/*'],
  ...['/still-meeting/*', '/api/still-meeting/*'],
  ...['/subscribe/*', '/api/subscriptions/*'],
  ...['/undo-series/*', '/api/undo-series/*'],
  ...['/rejoin-series/*', '/api/rejoin-series/*'],
  ...['/unsubscribe/*', '/api/unsubscribe/*', '/api/stop-series/*'],
  '/seat/*',
  '/calendar/*/events.ics',
  '/api/mail/inbound',
  '/api/mail/inbound/mime',
  '/api/metrics',
]

/** Whether a stranger may request this path. */
export const isOpenPath = matcherOf([...signingIn, ...policies, ...aroundEveryPage, ...operating, ...withOwnSecret])
