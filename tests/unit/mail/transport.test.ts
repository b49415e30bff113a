import { createTransport } from 'nodemailer'
import { expect, it } from 'vitest'
import { transportOptions } from '#domains/mail/rules-smtp-options'

const publicSite = { siteUrl: 'https://meet.example.org', mailFrom: 'hello@example.org' }

const optionsOf = (url: string, site = publicSite) =>
  createTransport(transportOptions(url, site)).options as Record<string, unknown>

it.each([
  ['smtp://me:secret@mail.example.org:587', true],
  ['smtp://me:secret@127.0.0.1:2525', undefined],
  ['smtp://me:secret@localhost', undefined],
  ['smtp://mail.example.org', undefined],
  ['smtps://me:secret@mail.example.org', undefined],
  ['smtp://me:secret@mail.example.org?ignoreTLS=true', undefined],
  ['smtp://me:secret@mail.example.org?requireTLS=false', false],
])('sends a password only over an encrypted connection: %s', (url, requireTLS) =>
  expect(optionsOf(url).requireTLS).toBe(requireTLS),
)

it('has a timeout for the mail server', () =>
  expect(optionsOf('smtp://mail.example.org')).toMatchObject({ connectionTimeout: 10_000, socketTimeout: 30_000 }))

it.each([
  ['https://meet.example.org:8443', 'hello@example.org', 'meet.example.org'],
  ['https://café.example.org', 'hello@example.org', 'xn--caf-dma.example.org'],
  ['http://127.0.0.1:3000', 'Lean Coffee <Hello@Example.org>', 'example.org'],
  ['http://[::1]:3000', 'hello@example.org', 'example.org'],
  ['http://intranet', 'hello@example.org', 'example.org'],
  ['http://127.0.0.1:3000', 'hello@localhost', undefined],
])('greets for %s and %s as %s', (siteUrl, mailFrom, name) =>
  expect(optionsOf('smtp://mail.example.org', { siteUrl, mailFrom }).name).toBe(name),
)

it.each([
  'smtp://127.0.0.1:25',
  'smtp://127.0.1.1',
  'smtp://LocalHost',
  'smtps://[::1]',
  'smtp://localhost?tls.minVersion=TLSv1.3',
])('accepts any certificate on loopback: %s', (url) =>
  expect(optionsOf(url).tls).toMatchObject({ rejectUnauthorized: false }),
)

it.each([
  'smtp://mail.example.org',
  'smtps://10.0.0.5',
  'smtp://localhost.example.org',
  'smtp://127.0.0.1.example.org',
  'smtp://localhost:secret@mail.example.org',
  'smtp://localhost?service=gmail',
  'smtp://localhost?proxy=http://proxy.example.org',
  'smtps://localhost?tls.host=mail.example.org',
])('checks the certificate of every other server: %s', (url) =>
  expect(optionsOf(url)).not.toHaveProperty('tls.rejectUnauthorized'),
)

it('prefers the parameters of the URL', () =>
  expect(optionsOf('smtp://localhost?name=other.example.org&tls.rejectUnauthorized=true')).toMatchObject({
    name: 'other.example.org',
    tls: { rejectUnauthorized: true },
  }))

it('takes the host for TLS from the URL', () =>
  expect(optionsOf('smtps://localhost?tls.host=mail.example.org').tls).toMatchObject({ host: 'mail.example.org' }))

it.each([
  ['maxConnections=1&pool=false&socketTimeout=5', { maxConnections: 1, pool: false, socketTimeout: 5 }],
  ['maxResponseSize=9&tls.allowPartialTrustChain=true', { maxResponseSize: 9, tls: { allowPartialTrustChain: true } }],
  ['tls.ca=one&tls.ca=two', { tls: { ca: ['one', 'two'] } }],
  ['host=other.example.org&port=25&secure=true', { host: 'mail.example.org', port: 465, secure: false }],
  ['auth.user=other', { auth: { user: 'me', pass: 'se?cret' } }],
  ['proxy=http://proxy.example.org', { proxy: 'http://proxy.example.org' }],
  ['service=gmail', { host: 'smtp.gmail.com', secure: true }],
  ['service=sendgrid&requireTLS=false', { host: 'smtp.sendgrid.net', port: 587, requireTLS: false }],
])('reads ?%s', (query, options) =>
  expect(optionsOf(`smtp://me:se%3Fcret@mail.example.org:465?${query}`)).toMatchObject(options),
)
