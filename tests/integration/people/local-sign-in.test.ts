import type { ServerResponse } from 'node:http'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { db } from '#lib/db/client'
import { withRequestContext } from '#lib/http/request-context'
import { aMember } from '#tests/support/community/factories'
import SignInPage from '../../../app/local/sign-in/[role]/page.tsx'

/** The page of a sign-in link that `npm start` prints. */
function open(role: string): Promise<{ status: number; html: string }> {
  const response = { statusCode: 200, setHeader: () => response } as unknown as ServerResponse
  const context = { response, address: '127.0.0.1', loopback: true, nonce: '' }
  return withRequestContext(context, async () => {
    const props = { params: Promise.resolve({ role }), searchParams: Promise.resolve({}) }
    const html = renderToStaticMarkup(await SignInPage(props))
    return { status: response.statusCode, html }
  })
}

it('leads the first organizer of an empty site to the welcome page', async () => {
  await expect(open('organizer')).rejects.toMatchObject({ digest: expect.stringContaining(';/welcome;') })
})

it('explains in a community without people how to become organizer or member', async () => {
  await db().site.create({ data: { name: 'Tea', tagline: '', frequency: '', timeZone: 'UTC' } })
  const organizer = await open('organizer')
  expect(organizer.status).toBe(200)
  expect(organizer.html).toContain('npm run organizer -- you@example.org')
  const member = await open('member')
  expect(member.status).toBe(200)
  expect(member.html).toMatch(/href="\/sign-in".*href="\/local\/mail"/s)
  for (const { html } of [organizer, member]) expect(html).not.toContain('<form')
  await aMember('Olga', 'organizer')
  expect((await open('organizer')).html).toMatch(/Olga.*<form/s)
  expect((await open('nonsense')).status).toBe(404)
})
