import { afterAll, expect, it } from 'vitest'
import { POST as switchRoute } from '#app/api/reminders/[token]/route'
import { getReminderLinkPageData, reminderLinkToken } from '#domains/people/account/queries-reminder-link'
import { getOwnWantsReminders } from '#domains/people/account/reminder-choice'
import { makeUnsubscribeToken } from '#domains/people/subscriptions/queries'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import type { Member } from '#lib/auth/actor'
import { sessionCookie } from '#lib/auth/session'
import { db } from '#lib/db/client'
import { closeRateLimiters } from '#lib/http/rate-limits'
import { changeAddress } from '#tests/integration/support/change-address'
import { postForm } from '#tests/integration/support/forms'
import { aMember, valued } from '#tests/support/community/factories'

afterAll(closeRateLimiters)

it('shows only the switch, turns it off and on, and signs no one in', async () => {
  const ana = await aMember('Ana')
  const token = reminderLinkToken(ana)
  expect(await getReminderLinkPageData(token)).toEqual({ wantsReminders: true })

  for (const to of ['off', 'off', 'on']) {
    const { headers } = await postForm(switchRoute, { to }, { params: { token } })

    expect(headers.get('location')).toBe(`/reminders/${token}?said=saved`)
    // Every form gives a browser its anonymous id.
    expect(headers.getSetCookie()).toEqual([expect.stringMatching(/^[\w-]+-browser=/)])
    expect(await getReminderLinkPageData(token)).toEqual({ wantsReminders: to === 'on' })
    expect(await getOwnWantsReminders(ana)).toBe(to === 'on')
  }
})

it('acts for the link’s person, whoever is signed in', async () => {
  const ana = await aMember('Ana')
  const bo = await aMember('Bo')
  const cookie = (await sessionCookie(bo.sessionId)).split(';')[0] ?? ''

  await postForm(switchRoute, { to: 'off' }, { params: { token: reminderLinkToken(ana) }, cookie })

  expect([await getOwnWantsReminders(ana), await getOwnWantsReminders(bo)]).toEqual([false, true])
})

const linkAfter = (change: (ana: Member) => Promise<unknown>) => async (ana: Member) => {
  const token = reminderLinkToken(ana)
  await change(ana)
  return token
}

async function deleteAndReturn(ana: Member): Promise<void> {
  const olga = await aMember('Olga', 'organizer')
  valued(await deletePersonAsOrganizer(olga, { personId: ana.id, email: ana.email, words: false }))
  await aMember('Ana')
}

it.each<[string, (ana: Member) => Promise<string>]>([
  ['after a change of address', linkAfter((ana) => changeAddress(ana, 'new@example.org'))],
  ['after a deletion, even if the address returns', linkAfter(deleteAndReturn)],
  [
    'of a blocked person',
    linkAfter(({ id }) => db().person.update({ where: { id }, data: { removedAt: new Date() } })),
  ],
  ['with another purpose', async ({ id }) => makeUnsubscribeToken(id)],
  ['with another person’s id', async (ana) => reminderLinkToken(ana).replace(ana.id, (await aMember('Bo')).id)],
  ['that is cut short', async (ana) => reminderLinkToken(ana).slice(0, -8)],
])('refuses a link %s', async (_, makeLink) => {
  const token = await makeLink(await aMember('Ana'))

  const answer = await postForm(switchRoute, { to: 'off' }, { params: { token }, asJson: true })

  expect(await answer.json()).toMatchObject({ status: 404, code: 'bad-link' })
  expect(await getReminderLinkPageData(token)).toBeNull()
  expect(await db().person.count({ where: { wantsReminders: false } })).toBe(0)
})
