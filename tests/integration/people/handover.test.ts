import { expect, it } from 'vitest'
import { makeAccessToken } from '#domains/people/account/access-tokens'
import { setRole } from '#domains/people/commands'
import { deleteOwnAccount } from '#domains/privacy/commands'
import { saveSiteSettings } from '#domains/site/commands'
import { siteSettings } from '#domains/site/schema'
import { createSite, readSite } from '#domains/site/store'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { deliver, mailbox, queued } from '#tests/integration/support/mails'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

async function twoOrganizers() {
  const [olga, noor] = [await aMember('Olga', 'organizer'), await aMember('Noor', 'organizer')]
  await createSite(db(), { name: 'Coffee', stage: 'ready', hosts: 'Olga', contactEmail: olga.email })
  const handover = { successorId: noor.id, hosts: 'Noor', contactEmail: noor.email, revision: 0 }
  const leave = (changes = {}, actor = olga) =>
    setRole(actor, { personId: olga.id, role: 'member', handover: { ...handover, ...changes } })
  return { olga, noor, leave }
}

it('changes the host and the contact with the role, and tells the successor', async () => {
  const { noor, leave } = await twoOrganizers()
  valued(await leave())
  expect(await readSite(db())).toMatchObject({ hosts: 'Noor', contactEmail: noor.email, revision: 1 })
  expect(await db().person.findMany({ where: { role: 'organizer' } })).toMatchObject([{ id: noor.id }])
  expect(await queued()).toEqual([`handed-over ${noor.email}`])
})

it('lets the successor take over, once, and clear the contact', async () => {
  const { olga, noor, leave } = await twoOrganizers()
  valued(await leave({ contactEmail: undefined }, noor))
  valued(await leave({}, noor))
  expect(await readSite(db())).toMatchObject({ hosts: 'Noor', contactEmail: null })
  expect(await queued()).toEqual([`role-changed ${olga.email}`])
})

it('changes nothing without another organizer as successor, or after the settings were saved', async () => {
  const { olga, leave } = await twoOrganizers()
  for (const successorId of [olga.id, (await aMember('Mia')).id, newId()])
    expect(codeOf(await leave({ successorId }))).toBe('invalid')
  await db().site.updateMany({ data: { revision: 1 } })
  expect(codeOf(await leave())).toBe('edited-meanwhile')
  expect(await readSite(db())).toMatchObject({ hosts: 'Olga', contactEmail: olga.email })
  expect(await db().person.count({ where: { role: 'organizer' } })).toBe(2)
  expect(await queued()).toEqual([])
})

it('names “Who runs this” and the tokens that stopped, even if their owner has deleted the account since', async () => {
  const { olga, noor, leave } = await twoOrganizers()
  const settings = { name: 'Coffee', timeZone: 'UTC', accent: '#aa5500', credits: 'Olga started it.', revision: 0 }
  valued(await saveSiteSettings(olga, siteSettings.parse(settings)))
  for (const name of ['Planner', 'Chat bot']) valued(await makeAccessToken(olga, name))
  valued(await makeAccessToken(noor, 'Backup'))
  valued(await leave({ revision: 1 }))
  valued(await deleteOwnAccount(olga, { email: olga.email, words: false }))

  await deliver()
  const [mail] = await mailbox(noor.email)
  expect(mail?.text).toContain('“Who runs this”')
  expect(mail?.text).toMatch(/Chat bot.*Planner.*\/organize\/integrations/s)
  expect(mail?.text).not.toContain('Backup')
})

it('names neither if there is no such text and no token', async () => {
  const { noor, leave } = await twoOrganizers()
  valued(await leave())

  await deliver()
  const [mail] = await mailbox(noor.email)
  expect(mail?.subject).toContain('taking over')
  expect(mail?.text).not.toMatch(/Who runs this|token/)
})
