import type { HTMLInputElement } from 'happy-dom'
import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { aMeeting, insertRows, query } from '#tests/support/database/dump'
import { textOf } from '#tests/support/html'
import { freshAddress } from '#tests/support/sites/site'

const text = { markdown: '', tree: JSON.stringify({ type: 'root', children: [] }) }

/** Forms with the field that both organizers change, the row behind it, and the page. */
const forms = [
  {
    table: 'Person',
    field: 'tags',
    button: 'Save tags',
    row: (id: string) => ({ id, name: 'Tess', email: freshAddress('tess') }),
    path: (id: string) => `people/${id}`,
  },
  {
    table: 'Resource',
    field: 'author',
    button: 'Save',
    row: (id: string) => ({ id, slug: id, title: 'Shared', kind: 'talk', line: 'Good.' }),
    path: (id: string) => `library/resources/${id}`,
  },
  {
    table: 'Entry',
    field: 'author',
    button: 'Save draft',
    row: (id: string) => ({
      ...{ id, slug: id, title: 'Shared', kind: 'article', description: 'Good.', day: '2026-01-01' },
      ...{ words: 0, sources: '[]', ideas: '[]', ...text },
    }),
    path: (id: string) => `library/entries/${id}`,
  },
  {
    table: 'Report',
    field: 'note',
    button: 'Save note',
    row: (id: string) => ({ id, what: 'Shared' }),
    path: () => 'reports',
  },
  {
    table: 'Notes',
    field: 'markdown',
    button: 'Save draft',
    row: (eventId: string) => ({ eventId, ...text }),
    path: (id: string) => `events/${id}/notes?edit=1`,
  },
]

it.each(forms)('refuses a stale save of $field in $table, and shows both versions', async (form) => {
  const { table, field, button, row, path } = form
  const isNotes = table === 'Notes'
  const [key, id] = isNotes ? ['eventId', (await aMeeting('Shared notes')).id] : ['id', newId()]
  await insertRows([table, row(id)])
  deleteAfterTest(isNotes ? 'Event' : table, id)

  const select = `SELECT "${field}" FROM "${table}" WHERE "${key}" = $1`
  const stored = async () => JSON.stringify(await query(select, id))
  const formOf = (tab: PlainPage) => tab.find(`form:has([value="${id}"]):has([name="${field}"])`)
  const input = (tab: PlainPage) => tab.find<HTMLInputElement>(`[name="${field}"]`, undefined, formOf(tab))
  const save = (tab: PlainPage) => tab.press(button, formOf(tab))

  const [page, other] = [await aPlainPage('organizer'), await aPlainPage('organizer')]
  for (const tab of [page, other]) await tab.goto(`/organize/${path(id)}`)
  input(other).value = 'espresso'
  await save(other)
  input(page).value = 'cortado'
  await save(page)

  expect(textOf(formOf(page))).toMatch(/Someone else just.*espresso/)
  // Texts are merged.
  expect(input(page).value).toBe(isNotes ? 'espresso\ncortado' : 'cortado')
  expect(await stored()).toContain('espresso')

  await save(page)
  expect(page.url).toContain('done=')
  expect(page.text()).not.toContain('Someone else just')
  expect(await stored()).toContain('cortado')
})
