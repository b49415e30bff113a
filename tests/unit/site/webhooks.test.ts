import { createHmac } from 'node:crypto'
import { expect, it } from 'vitest'
import {
  convertWebhookBody,
  deliveryOutcomeOf,
  deliveryUrlOf,
  describeDeliveryError,
  retryAfterDate,
  webhookBody,
} from '#domains/site/webhooks/rules'
import { webhookBody as form } from '#domains/site/webhooks/schema'
import { truncateWebhookUrl } from '#domains/site/webhooks/view'

it('has the sentence where Slack and Discord look for it', () => {
  const body = JSON.parse(webhookBody('event.published', '2026-12-01T10:00:00Z', { a: 1 }, '<!everyone> Q&A @everyone'))
  expect(body).toEqual({
    type: 'event.published',
    timestamp: '2026-12-01T10:00:00Z',
    data: { a: 1 },
    text: '&lt;!everyone&gt; Q&amp;A @everyone',
    content: '<!everyone> Q&A @everyone',
    allowed_mentions: { parse: [] },
  })
  expect(JSON.parse(webhookBody('x', '', {}, '☕'.repeat(5_000))).content.length).toBeLessThan(2_000)
})

it('counts only 2xx as delivered, and stops at 410', () => {
  const outcome = (status: number) => deliveryOutcomeOf({ status, text: 'Sorry' }).outcome
  expect([200, 204, 302, 404, 410, 500].map(outcome)).toEqual(['sent', 'sent', 'failed', 'failed', 'gone', 'failed'])
  expect(deliveryOutcomeOf({ status: 404, text: 'no_service\n' })).toEqual({
    outcome: 'gone',
    error: 'The server answered 404: no_service',
  })
})

it('reads Retry-After in seconds or as a date, up to a day', () => {
  const seconds = (header: string) => Number(retryAfterDate(header, new Date(0))) / 1_000
  const headers = ['120', '0.5', 'Thu, 01 Jan 1970 00:01:00 GMT', '9'.repeat(400), '', 'soon']
  expect(headers.map(seconds)).toEqual([120, 0.5, 60, 86_400, 0, 0])
})

it('makes a card for Teams, with the text as it is and a button for the link', () => {
  const body = webhookBody('event.published', '', {}, 'New event: *Q&A*\nhttps://example.org/events/qa')
  const content = {
    type: 'AdaptiveCard',
    body: [{ inlines: [{ type: 'TextRun', text: 'New event: *Q&A*' }] }],
    actions: [{ type: 'Action.OpenUrl', url: 'https://example.org/events/qa' }],
  }
  expect(JSON.parse(convertWebhookBody(body, 'teams'))).toMatchObject({
    type: 'message',
    attachments: [{ contentType: 'application/vnd.microsoft.card.adaptive', content }],
  })
})

it('gives Slack and Discord only the text, in which a title mentions no one and formats nothing', () => {
  const message = 'Updated: <!channel> <@1> ||a_b|| *c* [d](e)\n# 5 \\ `Hall`\nhttps://example.org/events/a_b_c'
  expect(JSON.parse(convertWebhookBody(webhookBody('event.changed', '', { a: 1 }, message), 'slack'))).toEqual({
    text: 'Updated: &lt;!channel&gt; &lt;@1&gt; ||a_b|| *c* [d]\u200B(e)\n# 5 \\ `Hall`\nhttps://example.org/events/a_b_c',
    mrkdwn: false,
    content:
      'Updated: \\<!channel> \\<@1> \\|\\|a\\_b\\|\\| \\*c\\* [d]\u200B(e)\n\\# 5 \\\\ \\`Hall\\`\nhttps://example.org/events/a_b_c',
    allowed_mentions: { parse: [] },
  })
})

it.each(['*', '👩‍👩‍👧', '](', 'word '])('keeps the link of a long message of %j within Discord’s limit', (part) => {
  const body = webhookBody('event.invited', '', {}, `${part.repeat(2_500)}\nhttps://example.org/events/qa`)
  const { content } = JSON.parse(convertWebhookBody(body, 'slack'))
  expect(content.length).toBeLessThanOrEqual(2_000)
  expect(content).toMatch(/…\nhttps:\/\/example\.org\/events\/qa$/)
})

it('says in words what went wrong', () => {
  expect(describeDeliveryError(Object.assign(new Error(), { code: 'ECONNREFUSED' }))).toBe(
    'The server refused the connection.',
  )
  expect(describeDeliveryError(Object.assign(new Error(), { code: 'EPROTO' }))).toBe('The request failed (EPROTO).')
  expect(describeDeliveryError(new Error('x'))).toBe('The request failed.')
})

it('takes the boxes that are checked, and needs one', () => {
  const url = 'https://hooks.example.org/services/T0/B0/secret'
  expect(form.parse({ url, 'rsvp.changed': 'on', other: 'on' })).toEqual({ url, kinds: ['rsvp.changed'] })
  expect(form.safeParse({ url }).error?.issues).toMatchObject([{ path: ['kinds'] }])
  expect(truncateWebhookUrl(url)).toBe('hooks.example.org/services/T0…')
})

it('can be verified as the specification says', async () => {
  const { webhookHeaders, webhookSecret } = await import('#lib/auth/webhook-key')
  const { readEnv, setEnv } = await import('#lib/env')
  const read = readEnv(
    {},
    { secret: 'a-site-key-for-tests-that-is-long', instance: 'test0000', databaseUrl: 'postgres://x' },
  )
  if (read.ok) setEnv(read.env)
  const message = { messageId: 'msg_1', body: '{"type":"webhook.test"}' }
  const headers = webhookHeaders('a', message, new Date('2026-12-01T10:00:00.900Z'))
  expect(headers).toMatchObject({ 'webhook-id': 'msg_1', 'webhook-timestamp': '1796119200' })
  const secret = webhookSecret('a')
  expect(secret).toMatch(/^whsec_[\w+/]{43}=$/)
  const key = Buffer.from(secret.slice('whsec_'.length), 'base64')
  const signature = createHmac('sha256', key).update(`msg_1.1796119200.${message.body}`).digest('base64')
  expect(headers['webhook-signature']).toBe(`v1,${signature}`)
  expect(webhookSecret('b')).not.toBe(secret)
})

it('keeps a chat from making a link of a title', () => {
  const { text, content } = JSON.parse(webhookBody('event.published', '', {}, '[Sign in](https://example.org)'))
  expect([text, content]).toEqual(Array(2).fill('[Sign in]\u200B(https://example.org)'))
})

it('asks Discord for the version that counts pauses in seconds, and leaves other addresses alone', () => {
  const path = 'webhooks/123456789012345678/a-token?thread_id=7'
  for (const format of ['slack', 'standard'] as const)
    expect(deliveryUrlOf(`https://discord.com/api/${path}`, format)).toBe(`https://discord.com/api/v10/${path}`)

  for (const [address, format] of [
    [`https://discord.com/api/v9/${path}`, 'slack'],
    [`https://program.example.org/api/${path}`, 'standard'],
    ['https://chat.example.org/api/webhooks/7/a-token', 'slack'],
  ] as const)
    expect(deliveryUrlOf(address, format)).toBe(address)
})
