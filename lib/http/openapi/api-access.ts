import { cookieName } from '#lib/auth/cookies'
import type { Access, Operation } from '#lib/http/handler/api-operation'

// Not translated in this file: the API’s document is English.

type Scheme = keyof ReturnType<typeof securitySchemes>

/** For each kind of access: who that is, and what identifies them. Null means that a request needs no credentials. */
const callers: Record<Access, { who: string; by: readonly (Scheme | null)[] }> = {
  everyone: { who: 'everyone', by: [null, 'session'] },
  'link-holders': { who: 'anyone with the token or code from an email or link', by: [null, 'session'] },
  'board-viewers': {
    who: 'everyone; their cookies say who they are on the board',
    by: [null, 'session', 'boardGuest', 'seat'],
  },
  participants: { who: 'those who have joined the board', by: ['session', 'boardGuest', 'seat'] },
  members: { who: 'members who are signed in', by: ['session'] },
  moderators: { who: 'organizers, and the event’s moderators', by: ['session'] },
  'moderators-and-hosts': { who: 'organizers, and the event’s moderators and hosts', by: ['session'] },
  'moderators-and-note-takers': { who: 'organizers, and the event’s moderators and note-takers', by: ['session'] },
  organizers: { who: 'organizers', by: ['session'] },
  local: { who: 'programs on the same machine, in local mode', by: [null] },
  monitoring: { who: 'programs with the metrics token; those on the same machine need none', by: ['metricsToken'] },
  'mail-provider': { who: 'the mail provider, with the inbound secret', by: ['inboundSecret', 'inboundPassword'] },
}

/** The credentials of the API. Cookies have other names on each site. */
export function securitySchemes() {
  const cookie = (name: string, description: string) => ({
    type: 'apiKey',
    in: 'cookie',
    name: cookieName(name),
    description,
  })
  const header = (scheme: 'bearer' | 'basic', description: string) => ({ type: 'http', scheme, description })

  return {
    accessToken: header('bearer', 'An access token from Organize → Settings → Integrations. It acts as its creator.'),
    session: cookie('session', 'The cookie from signing in.'),
    boardGuest: cookie(
      'guest-{boardId}',
      'The cookie from joining a board with a name. Its name ends in the board’s id.',
    ),
    seat: cookie(
      'rsvp-{boardId}',
      'The cookie from joining a board with a personal link. Its name ends in the board’s id.',
    ),
    metricsToken: header('bearer', 'The value of METRICS_TOKEN.'),
    inboundSecret: header('bearer', 'The value of MAIL_INBOUND_SECRET.'),
    inboundPassword: header('basic', 'The value of MAIL_INBOUND_SECRET as the password, with any user name.'),
  }
}

/** Who may call an operation: in words, and as OpenAPI's list of alternatives, in which `{}` means no credentials. */
export function describeAccess({ access = 'organizers', byToken }: Operation): {
  description: string
  security: object[]
} {
  const { who, by } = callers[access]
  const schemes = byToken ? [...by, 'accessToken'] : by
  const token = byToken ? 'An access token acts as its creator.' : 'An access token is ignored.'

  return {
    description: `For ${who}. ${token}`,
    security: schemes.map((scheme) => (scheme === null ? {} : { [scheme]: [] })),
  }
}
