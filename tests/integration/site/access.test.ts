import { expect, it } from 'vitest'
import { setUpCommunity } from '#domains/sample/community-setup'
import { newCommunity } from '#domains/sample/schema'
import { saveSiteSettings } from '#domains/site/commands'
import { getMemberDomains, getSite } from '#domains/site/queries'
import { siteSettings } from '#domains/site/schema'
import { visitor } from '#lib/auth/actor'
import { leaseMs } from '#lib/auth/site-access'
import { aMember, valued } from '#tests/support/community/factories'
import { closeSite } from '#tests/support/community/members-only'

const form = { revision: 0, name: 'Tea Chat', timeZone: 'Europe/Berlin' }
const domainsOf = (memberDomains: string) => siteSettings.safeParse({ ...form, memberDomains })

it('closes the site, and answers only once every server’s memory has run out', async () => {
  const olga = await aMember('Olga', 'organizer')
  const began = performance.now()

  valued(await saveSiteSettings(olga, siteSettings.parse({ ...form, access: 'members', memberDomains: 'example.org' })))

  expect(performance.now() - began).toBeGreaterThanOrEqual(leaseMs)
  expect((await getSite()).access).toBe('members')
  expect((await getMemberDomains(olga)).admitted).toEqual(['example.org'])
  expect((await getMemberDomains(await aMember('Ana'))).admitted).toEqual([])
})

it('stays closed after a form that doesn’t have the fields, and opens only when asked to', async () => {
  const olga = await aMember('Olga', 'organizer')
  valued(await saveSiteSettings(olga, siteSettings.parse({ ...form, access: 'members', memberDomains: 'example.org' })))

  valued(await saveSiteSettings(olga, siteSettings.parse({ ...form, revision: 1 })))
  expect([(await getSite()).access, (await getMemberDomains(olga)).admitted]).toEqual(['members', ['example.org']])

  expect(siteSettings.safeParse({ ...form, access: '' }).success).toBe(false)
  valued(await saveSiteSettings(olga, siteSettings.parse({ ...form, revision: 2, access: 'public' })))
  expect((await getSite()).access).toBe('public')
})

it.each([
  ['', []],
  [' Example.ORG ', ['example.org']],
  ['@example.org; team.example.org,\nexample.org', ['example.org', 'team.example.org']],
  ['münchen.example.org', ['xn--mnchen-3ya.example.org']],
])('reads the domains %j', (typed, domains) => {
  expect(domainsOf(typed).data?.memberDomains).toEqual(domains)
})

it.each(['ana@example.org', 'https://example.org', '*.example.org', 'org', 'example.org.'])(
  'refuses %j as a domain, and names it',
  (typed) => {
    expect(domainsOf(`example.org ${typed}`).error?.issues).toMatchObject([
      { path: ['memberDomains'], message: expect.stringContaining(`“${typed}” isn’t a domain.`) },
    ])
  },
)

it('refuses the domain of a public provider, and names only the first fault', () => {
  expect(domainsOf('example.org @Gmail.com not a domain').error?.issues).toMatchObject([
    { message: expect.stringContaining('Anyone can get an address at gmail.com.') },
  ])
})

it.each(['hotmail.co.uk', 'yahoo.co.uk', 'outlook.de', 'mail.com', 'proton.me', 'fastmail.com', 'mailinator.com'])(
  'refuses %s in the settings, and for a new community',
  (memberDomains) => {
    const refusal = [{ message: expect.stringContaining(`Anyone can get an address at ${memberDomains}.`) }]

    expect(domainsOf(memberDomains).error?.issues).toMatchObject(refusal)
    expect(newCommunity.safeParse({ ...form, ownName: 'Olga', memberDomains }).error?.issues).toMatchObject(refusal)
  },
)

it('takes the domains of companies and universities', () => {
  expect(domainsOf('google.com microsoft.com bt.com stanford.edu nus.edu.sg ox.ac.uk').error).toBeUndefined()
})

it('tells organizers of a stored public provider, and leaves it out of the form', async () => {
  const olga = await aMember('Olga', 'organizer')
  await closeSite(['hotmail.co.uk', 'example.org'])

  expect(await getMemberDomains(olga)).toEqual({ admitted: ['example.org'], ignored: ['hotmail.co.uk'] })
})

it('starts a community for members only', async () => {
  const typed = { ...form, ownName: 'Olga', email: 'olga@example.org', access: 'members' }
  const input = { ...newCommunity.parse(typed), logo: new Uint8Array() }

  valued(await setUpCommunity(visitor, input, { local: true, userAgent: 'a test' }))

  expect((await getSite()).access).toBe('members')
})
