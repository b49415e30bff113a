import { randomBytes } from 'node:crypto'
import { expect, it } from 'vitest'
import { readEnv } from '#lib/env'

const defaults = { secret: 'k'.repeat(40), instance: 'abcd1234', databaseUrl: 'postgresql://here/quorum' }
const production = {
  SITE_URL: 'https://meet.example.org/',
  NEXTAUTH_SECRET: 'vXh0Lq7Zt3nRk9Wc5Ys1Bd8Gm4Jf6PaU',
  MAIL_URL: 'smtps://user:password@mail.example.org',
  MAIL_FROM: 'Coffee Chat <hello@example.org>',
  ORGANIZER_EMAIL: 'Olga@Example.org',
}
const problems = (source: Record<string, string | undefined>) => {
  const read = readEnv(source, defaults)
  return read.ok ? [] : read.problems
}

it('defaults to local mode', () => {
  expect(readEnv({ SITE_URL: '', PORT: '' }, defaults)).toMatchObject({
    ok: true,
    env: { mode: 'local', siteUrl: 'http://127.0.0.1:3000', port: 3000, secret: defaults.secret, trustProxy: [] },
  })
})

it.each([
  ['0.0.0.0', 'http://127.0.0.1:3000'],
  ['localhost', 'http://127.0.0.1:3000'],
  ['192.168.1.7', 'http://192.168.1.7:3000'],
  ['fd00::7', 'http://[fd00::7]:3000'],
])('names the URL of local mode with HOST=%s: %s', (HOST, siteUrl) => {
  expect(readEnv({ HOST }, defaults)).toMatchObject({ ok: true, env: { siteUrl } })
})

it('is production with SITE_URL and the required settings', () => {
  expect(readEnv({ ...production, TRUST_PROXY: '127.0.0.1, 10.0.0.0/8,::1' }, defaults)).toMatchObject({
    ok: true,
    env: {
      mode: 'production',
      siteUrl: 'https://meet.example.org',
      organizerEmail: 'olga@example.org',
      secret: production.NEXTAUTH_SECRET,
      databaseUrl: defaults.databaseUrl,
      trustProxy: ['127.0.0.1', '10.0.0.0/8', '::1'],
    },
  })
})

it('lists all missing production settings with what to do', () => {
  const found = problems({ SITE_URL: 'https://meet.example.org' })
  expect(found.map((line) => line.split(' ')[0])).toEqual([
    'NEXTAUTH_SECRET',
    'MAIL_URL',
    'MAIL_FROM',
    'ORGANIZER_EMAIL',
  ])
  expect(found.every((line) => / is missing: /.test(line))).toBe(true)
})

it('accepts DIRECT_URL only with DATABASE_URL, or there would be two databases', () => {
  const DIRECT_URL = 'postgresql://db.example.org/club'
  expect(problems({ DIRECT_URL })).toEqual([expect.stringContaining('DATABASE_URL is missing')])
  expect(problems({ DIRECT_URL, DATABASE_URL: 'postgresql://pool.example.org/club' })).toEqual([])
})

it('enables the sign-in providers whose settings are complete', () => {
  const github = { GITHUB_CLIENT_ID: 'Iv1.0123', GITHUB_CLIENT_SECRET: 'one' }
  const google = { GOOGLE_CLIENT_ID: '0123.apps.googleusercontent.com', GOOGLE_CLIENT_SECRET: 'two' }
  const oidc = { OIDC_ISSUER: 'https://login.example.org/club', OIDC_CLIENT_ID: 'quorum', OIDC_CLIENT_SECRET: 'three' }
  const namesIn = (source: Record<string, string>) => {
    const read = readEnv(source, defaults)
    return read.ok ? read.env.signInProviders.map(({ name }) => name) : read.problems
  }
  expect(namesIn({})).toEqual([])
  expect(namesIn({ ...oidc, ...google, ...github })).toEqual(['GitHub', 'Google', 'login.example.org'])
  expect(namesIn({ ...oidc, OIDC_NAME: 'the club’s account' })).toEqual(['the club’s account'])
  expect(namesIn({ GITHUB_CLIENT_ID: 'Iv1.0123' })).toEqual([
    'GITHUB_CLIENT_SECRET is missing: sign-in with GitHub needs it besides GITHUB_CLIENT_ID.',
  ])
  expect(namesIn({ OIDC_NAME: 'Club' })).toEqual([
    expect.stringMatching(/^OIDC_ISSUER is missing: /),
    expect.stringMatching(/^OIDC_CLIENT_ID is missing: /),
    expect.stringMatching(/^OIDC_CLIENT_SECRET is missing: /),
  ])
})

it('accepts a provider without HTTPS only on this machine', () => {
  const client = { OIDC_CLIENT_ID: 'quorum', OIDC_CLIENT_SECRET: 'three' }
  expect(problems({ ...client, OIDC_ISSUER: 'http://127.0.0.1:4000' })).toEqual([])
  for (const OIDC_ISSUER of ['http://login.example.org', 'login.example.org', 'https://login.example.org/?a=b'])
    expect(problems({ ...client, OIDC_ISSUER })).toEqual([expect.stringMatching(/^OIDC_ISSUER must be /)])
})

it('lists invalid and missing settings together', () => {
  const wrong = {
    SITE_URL: 'meet.example.org',
    PORT: '99999',
    HOST: 'a b',
    DATABASE_URL: 'mysql://x/y',
    DIRECT_URL: 'postgresql://',
    NEXTAUTH_SECRET: 'short',
    MAIL_URL: 'mail.example.org',
    MAIL_BROADCAST_URL: 'mail.example.org',
    MAIL_RATE: 'fast',
    MAIL_INBOUND_SECRET: 'short',
    ORGANIZER_EMAIL: 'olga',
    TRUST_PROXY: 'nginx',
    WORKER: 'outside',
    BACKUPS: 'weekly',
  }
  const names = problems(wrong).map((line) => line.split(' ')[0])
  expect(names.toSorted()).toEqual([...Object.keys(wrong), 'MAIL_FROM'].toSorted())
})

it.each([
  'vXh0Lq7Zt3nRk9Wc5Ys1Bd8Gm4Jf6Pa',
  's'.repeat(64),
  'changeme'.repeat(4),
  '1234567890'.repeat(4),
  'change-me-to-something-long-and-random',
  'your-secret-key-goes-here-and-is-long',
  'replace this with a long random string',
  'an-example-key-that-everybody-has-read',
])('refuses the short or sample key %j, also in local mode', (NEXTAUTH_SECRET) => {
  const said = [expect.stringMatching(/^NEXTAUTH_SECRET must .*`openssl rand -base64 32` makes one\.$/)]
  expect(problems({ ...production, NEXTAUTH_SECRET })).toEqual(said)
  expect(problems({ NEXTAUTH_SECRET })).toEqual(said)
})

it('accepts keys generated with openssl', () => {
  expect(problems({ ...production, NEXTAUTH_SECRET: 'aaa4Vq9sXz0PbT7mLk2RwYc8NfHd1JgUe' })).toEqual([])
  for (let made = 0; made < 200; made++)
    for (const key of [randomBytes(32).toString('base64'), randomBytes(16).toString('hex')])
      expect(problems({ ...production, NEXTAUTH_SECRET: key })).toEqual([])
})

it.each([
  ['SITE_URL', 'https://meet.example.org/quorum'],
  ['SITE_URL', 'ftp://meet.example.org'],
  ['PORT', '0'],
  ['PORT', '3000.5'],
  ['PORT', 'http'],
  ['MAIL_FROM', 'a@b\r\nBcc: c@d'],
  ['MAIL_FROM', 'a@example.org, b@example.org'],
  ['DATABASE_URL', 'postgresql://me:se/cret@127.0.0.1/club'],
  ['DATABASE_URL', 'postgresql://127.0.0.1:port/club'],
  ['TRUST_PROXY', '10.0.0.0/33'],
  ['TRUST_PROXY', '10.0.0.0/x'],
  ['TRUST_PROXY', '127.0.0.1,,'],
  ['TRUST_PROXY', '127.0.0.1/8/9'],
])('refuses %s=%j', (name, value) => {
  expect(problems({ ...production, [name]: value })).toEqual([expect.stringMatching(new RegExp(`^${name} `))])
})

it.each([
  'smtps://me:pa/ss@mail.example.org',
  'smtps://me:pa#ss@mail.example.org',
  'smtps://me:pa?ss@mail.example.org',
  'smtps://me:12/34@mail.example.org',
  'smtps://me:12#34@mail.example.org',
  'smtps://me:100%@mail.example.org',
])('explains how to encode the password of %s', (MAIL_URL) => {
  expect(problems({ ...production, MAIL_URL })).toEqual([expect.stringContaining('percent-encode the password')])
})

it.each(['requireTLS=no', 'pool=true&tls.rejectUnauthorized=OFF', 'requireTLS=False'])(
  'refuses ?%s for a mail server, rather than guess about its encryption',
  (query) => {
    const MAIL_URL = `smtp://mail.example.org?${query}`
    expect(problems({ ...production, MAIL_URL })).toEqual([expect.stringMatching(/^MAIL_URL .*true or false/)])
    expect(problems({ ...production, MAIL_URL: MAIL_URL.replace(/\w+$/, 'false') })).toEqual([])
  },
)

it('accepts the same passwords percent-encoded, also for a database', () => {
  const MAIL_URL = 'smtps://me@example.org:pa%2Fss%23%3F%25@mail.example.org:465'
  const DATABASE_URL = 'postgresql://me:pa%2Fss@127.0.0.1/club'
  expect(problems({ ...production, MAIL_URL, DATABASE_URL })).toEqual([])
})

it.each(['0', '0.1', '.5', '2.25', '14'])('accepts MAIL_RATE=%s', (MAIL_RATE) => {
  expect(readEnv({ MAIL_RATE }, defaults)).toMatchObject({ env: { mailRate: Number(MAIL_RATE) } })
})

it.each(['0,5', '1/2', '0.01', '-1', '.', '1e3'])('refuses MAIL_RATE=%s', (MAIL_RATE) => {
  expect(problems({ MAIL_RATE })).toEqual([expect.stringContaining('such as 10 or 0.5')])
})

it('accepts MAIL_BROADCAST_URL only with MAIL_URL', () => {
  const MAIL_BROADCAST_URL = 'smtp://bulk.example.org'
  expect(problems({ MAIL_BROADCAST_URL })).toEqual([expect.stringMatching(/^MAIL_URL is missing/)])
  expect(readEnv({ ...production, MAIL_BROADCAST_URL }, defaults)).toMatchObject({
    env: { mailBroadcastUrl: MAIL_BROADCAST_URL },
  })
})

it('reads WEBHOOK_HOSTS as URLs write their hosts', () => {
  const WEBHOOK_HOSTS = 'Chat_1:80, hooks.example.org,10.0.0.7:08065,[FD00:0::7]'
  const webhookHosts = ['chat_1:80', 'hooks.example.org', '10.0.0.7:8065', '[fd00::7]']
  expect(readEnv({ WEBHOOK_HOSTS }, defaults)).toMatchObject({ env: { webhookHosts } })
})

it.each(['*', '*.example.org', 'http://chat', 'chat/hooks', '10.0.0.0/8', 'chat:99999', 'a@chat', 'a b', 'a,', '::1'])(
  'refuses WEBHOOK_HOSTS=%s',
  (WEBHOOK_HOSTS) => expect(problems({ WEBHOOK_HOSTS })).toEqual([expect.stringMatching(/^WEBHOOK_HOSTS must list/)]),
)
