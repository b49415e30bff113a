import { expect, it } from 'vitest'
import { searchSite } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { defaultLanguage, setSiteLanguage, testLanguage } from '#lib/language'
import { loadCatalog } from '#lib/translation/catalogs'
import { t } from '#lib/translation/t'
import { valued } from '#tests/support/community/factories'

async function expectConductFoundAs(title: string): Promise<void> {
  const { results, similar } = valued(await searchSite(visitor, title))
  expect([results[0]?.title, results[0]?.href, similar]).toEqual([title, '/conduct', false])
}

it('finds the site’s own pages in its language, also after an edit and a switch back', async () => {
  await db().site.create({ data: { name: 'Coffee', tagline: '', frequency: '', timeZone: 'UTC' } })
  loadCatalog(testLanguage)
  setSiteLanguage(testLanguage)
  expect(t('Code of conduct')).not.toBe('Code of conduct')
  await expectConductFoundAs(t('Code of conduct'))
  await db().site.updateMany({ data: { name: 'Καφές' } })
  await expectConductFoundAs(t('Code of conduct'))
  setSiteLanguage(defaultLanguage)
  await expectConductFoundAs('Code of conduct')
})
