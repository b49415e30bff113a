import { expect, it } from 'vitest'
import { requestSignIn, signInByCode, signInByLink } from '#domains/people/commands'
import { ensureFirstOrganizer, makeOrganizer } from '#domains/people/manage/commands-make-organizer'
import { getPersonBySignInLink } from '#domains/people/queries'
import { signInCodeFor } from '#lib/auth/sign-in-code'
import { readToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { outbox } from '#tests/integration/support/mails'
import { aPerson, codeOf, fromNow, valued } from '#tests/support/community/factories'

const organizers = async () =>
  (await db().person.findMany({ where: { role: 'organizer' }, orderBy: { email: 'asc' } })).map(({ email }) => email)

it('makes ORGANIZER_EMAIL organizer once, even if several processes start together', async () => {
  await Promise.all(['ana@example.org', 'ana@example.org', 'bo@example.org'].map(ensureFirstOrganizer))
  expect(await organizers()).toHaveLength(1)
})

it('ignores ORGANIZER_EMAIL while there is an organizer', async () => {
  await aPerson('Olga', { role: 'organizer' })
  await ensureFirstOrganizer('ana@example.org')
  expect(await organizers()).toEqual(['olga@example.org'])
})

it('promotes an existing member from the command line', async () => {
  const mia = await aPerson('Mia')
  await makeOrganizer('mia@example.org')
  await makeOrganizer('mia@example.org')
  expect(await db().person.findMany()).toMatchObject([{ id: mia.id, name: 'Mia', role: 'organizer' }])
})

it('says whether there are other organizers, one of whom may be the same person’s old account', async () => {
  expect(valued(await makeOrganizer('old@example.org')).hasOtherOrganizers).toBe(false)
  expect(valued(await makeOrganizer('new@example.org')).hasOtherOrganizers).toBe(true)
})

const ana = 'ana@example.org'
const link = async () =>
  decodeURIComponent(
    valued(await makeOrganizer(ana))
      .link.split('/')
      .at(-1) ?? '',
  )
const follow = (token: string) => signInByLink({ token }, 'a test')

it('makes a link on the command line even if the limit of sign-in emails is used up', async () => {
  await aPerson('Ana')
  for (let ask = 0; ask < 4; ask++) valued(await requestSignIn({ email: ana }, `a stranger's ${ask}`))
  const before = (await outbox()).length
  const { sessionId, to } = valued(await follow(await link()))
  expect(to).toBe('/organize')
  expect(await db().session.findMany({ include: { person: true } })).toMatchObject([
    { id: sessionId, person: { email: ana, role: 'organizer' } },
  ])
  expect(await outbox()).toHaveLength(before)
})

it('lets a link of the command line work once, for ten minutes, until a newer one is made', async () => {
  const old = await link()
  const used = await link()
  expect(codeOf(await follow(old))).toBe('sign-in-ended')
  for (let look = 0; look < 2; look++) expect(await getPersonBySignInLink(used)).toMatchObject({ email: ana })
  valued(await follow(used))
  expect(codeOf(await follow(used))).toBe('sign-in-ended')

  const late = await link()
  const request = readToken(late)?.id ?? ''
  const { expiresAt, browser } = await db().signInRequest.findUniqueOrThrow({ where: { id: request } })
  expect(expiresAt.getTime()).toBeLessThanOrEqual(Date.now() + 600_000)
  expect(browser).not.toMatch(/^[\w-]+$/)
  const byCode = { request, code: signInCodeFor(request), name: 'Eve' }
  expect(codeOf(await signInByCode(byCode, 'some browser', 'a test'))).toBe('sign-in-ended')
  await db().signInRequest.update({ where: { id: request }, data: { expiresAt: fromNow(-1) } })
  expect(codeOf(await follow(late))).toBe('sign-in-ended')
})
