import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { freshAddress, signInAs } from '#tests/support/sites/site'

const text = { markdown: '', tree: JSON.stringify({ type: 'root', children: [] }) }

/** Forms with the field that both organizers change, the row behind it, and the page. */
const forms = [
  {
    table: 'Person',
    field: 'tags',
    row: (id: string) => ({ id, name: 'Tess', email: freshAddress('tess') }),
    path: (id: string) => `people/${id}`,
  },
  {
    table: 'Resource',
    field: 'author',
    row: (id: string) => ({ id, slug: id, title: 'Shared', kind: 'talk', line: 'Good.' }),
    path: (id: string) => `library/resources/${id}`,
  },
  {
    table: 'Entry',
    field: 'author',
    row: (id: string) => ({
      ...{ id, slug: id, title: 'Shared', kind: 'article', description: 'Good.', day: '2026-01-01' },
      ...{ words: 0, sources: '[]', ideas: '[]', ...text },
    }),
    path: (id: string) => `library/entries/${id}`,
  },
  { table: 'Report', field: 'note', row: (id: string) => ({ id, what: 'Shared' }), path: () => 'reports' },
  {
    table: 'Notes',
    field: 'markdown',
    row: (eventId: string) => ({ eventId, ...text }),
    path: (id: string) => `events/${id}/notes?edit=1`,
  },
]

for (const javaScriptEnabled of [true, false])
  test.describe(javaScriptEnabled ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled })

    for (const { table, field, row, path } of forms)
      test(`a stale save of ${table}.${field} is refused, and shows both versions`, async ({ page, context }) => {
        const url = await siteDatabase()
        const [key, id] = table === 'Notes' ? ['eventId', (await aMeeting('Shared notes')).id] : ['id', newId()]
        await rowsOf(url, ...insertion(table, row(id)))
        const from = `FROM "${table}" WHERE "${key}" = $1`
        const stored = async () => JSON.stringify(await rowsOf(url, `SELECT "${field}" ${from}`, [id]))
        const form = (tab: Page) => tab.locator(`form:has([value="${id}"]):has([name="${field}"])`)
        const input = (tab: Page) => form(tab).locator(`[name="${field}"]`)
        const control = (tab: Page) => (table === 'Notes' ? tab.getByLabel('Notes', { exact: true }) : input(tab))
        const save = (tab: Page) => form(tab).getByRole('button', { name: /^Save/ }).first().press('Enter')

        await signInAs(page, 'organizer')
        const other = await context.newPage()
        for (const tab of [page, other]) await tab.goto(`/organize/${path(id)}`)
        await control(other).fill('espresso')
        // Scripts remove `done` from the address at once.
        await Promise.all([other.waitForURL(/done=/), save(other)])
        await control(page).fill('cortado')
        await save(page)
        await expect(form(page)).toContainText(/Someone else just.*espresso/)
        // Texts are merged.
        await expect(input(page)).toHaveValue(table === 'Notes' ? 'espresso\ncortado' : 'cortado')
        expect(await stored()).toContain('espresso')

        await Promise.all([page.waitForURL(/done=/), save(page)])
        await expect(page.getByText('Someone else just')).toHaveCount(0)
        expect(await stored()).toContain('cortado')
        await rowsOf(url, `DELETE ${from}`, [id])
      })
  })
