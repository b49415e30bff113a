import { afterEach, expect, it } from 'vitest'
import { settingsFormValuesOf } from '#components/site/settings-form-values.ts'
import { setUpCommunity } from '#domains/sample/community-setup'
import { createEmptySite } from '#domains/sample/empty-site'
import { newCommunity } from '#domains/sample/schema'
import { saveSiteSettings } from '#domains/site/commands'
import { getSite, getSiteTexts } from '#domains/site/queries'
import { siteSettings } from '#domains/site/schema'
import { type Actor, visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { setSiteLanguage, testLanguage } from '#lib/language'
import { aMember, valued } from '#tests/support/community/factories'

afterEach(() => setSiteLanguage('en-US'))

/** Sends the whole settings form, with the line breaks of a browser. */
async function save(organizer: Actor, changes: Record<string, string>) {
  const shown = settingsFormValuesOf(await getSite(), await getSiteTexts())
  const sent = Object.entries({ ...shown, ...changes }).map(([name, value]) => [name, value.replaceAll('\n', '\r\n')])
  valued(await saveSiteSettings(organizer, siteSettings.parse(Object.fromEntries(sent))))
  return getSiteTexts()
}

async function expectTranslatedDefaults() {
  const { about, format, conduct } = await getSiteTexts()
  for (const { markdown } of [about, format, conduct]) expect(markdown.replace(/https:\S+/, '')).toMatch(/^[^a-zA-Z]+$/)
}

it.each([false, true])('starts a community with texts in its language (site exists: %s)', async (exists) => {
  if (exists) await createEmptySite(db(), 'Tea')
  const input = newCommunity.parse({
    name: 'Tea',
    ownName: 'Olga',
    email: 'olga@example.org',
    timeZone: 'UTC',
    language: testLanguage,
  })
  valued(await setUpCommunity(visitor, { ...input, logo: new Uint8Array() }, { local: true, userAgent: '' }))
  await expectTranslatedDefaults()
})

it('switches unedited texts there and back, also after the form sent them unchanged', async () => {
  await createEmptySite(db(), 'Tea')
  const olga = await aMember('Olga', 'organizer')
  const english = await save(olga, {})
  await save(olga, { language: testLanguage })
  await save(olga, {})
  await expectTranslatedDefaults()
  expect(await save(olga, { language: 'en-US' })).toEqual(english)
})

it('keeps edited and emptied texts', async () => {
  await createEmptySite(db(), 'Tea')
  const olga = await aMember('Olga', 'organizer')
  const { conduct } = await save(olga, { about: 'We drink tea.', format: '' })
  const ownConduct = `${conduct.markdown} Be kind.`
  const own = { about: { markdown: 'We drink tea.' }, format: { markdown: '' }, conduct: { markdown: ownConduct } }
  expect(await save(olga, { language: testLanguage, conduct: ownConduct })).toMatchObject(own)
  expect(await save(olga, { language: 'en-US' })).toMatchObject(own)
})

it('switches the About text that a site got from 0.7.0', async () => {
  await createEmptySite(db(), 'Tea')
  const olga = await aMember('Olga', 'organizer')
  const about = [
    'We meet to talk about what’s on our minds. There’s no agenda, and there are no talks: you bring the topics, and the room chooses.',
    'You don’t have to be an expert, and you don’t have to speak.',
  ].join('\n\n')

  await save(olga, { about })
  await save(olga, { language: testLanguage })
  await expectTranslatedDefaults()
})
