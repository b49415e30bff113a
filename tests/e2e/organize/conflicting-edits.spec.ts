import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { insertRows, query } from '#tests/support/database/dump'
import { aResource, removeResource } from '#tests/support/sites/library'
import { freshAddress, signInAs } from '#tests/support/sites/site'

test('an organizer’s form keeps what was typed through a refusal and a conflict', async ({ page }) => {
  const id = await aResource({})
  const storedAuthor = () => query('SELECT "author" FROM "Resource" WHERE "id" = $1', id)
  const author = page.getByLabel('Author')
  const startHere = page.getByRole('checkbox', { name: 'Show under “Start here”' })
  const save = page.getByRole('button', { name: 'Save', exact: true })
  await signInAs(page, 'organizer')
  await page.goto(`/organize/library/resources/${id}`)
  await author.fill('Cortado')

  await test.step('a fourth entry for Start here is refused', async () => {
    await startHere.check()
    await save.click()
    await expect(startHere).toHaveAccessibleDescription(/already has three entries/)
    await expect(startHere).toBeChecked()
    await expect(author).toHaveValue('Cortado')
    await startHere.uncheck()
  })

  await test.step('a stale save is refused, and shows both versions', async () => {
    await query(`UPDATE "Resource" SET "author" = 'Espresso', "revision" = 1 WHERE "id" = $1`, id)
    await save.click()
    await expect(page.getByRole('main').getByRole('alert')).toContainText(/Someone else just.*Espresso/)
    await expect(author).toHaveValue('Cortado')
    expect(await storedAuthor()).toEqual([{ author: 'Espresso' }])
  })

  await test.step('the next save counts', async () => {
    await save.click()
    await expect(page.getByText('Saved.', { exact: true })).toBeVisible()
    expect(await storedAuthor()).toEqual([{ author: 'Cortado' }])
  })
  await removeResource('id', id)
})

/** These forms have their own ways to follow the server's answer. `theirs` is what someone else saves meanwhile. */
const forms = [
  {
    table: 'Person',
    field: 'tags',
    row: { name: 'Tess', email: freshAddress('tess') },
    theirs: `"tags" = '{espresso}'`,
    path: (id: string) => `people/${id}`,
  },
  {
    table: 'Report',
    field: 'note',
    row: { what: 'Shared' },
    theirs: `"note" = 'espresso', "revision" = 1`,
    path: () => 'reports',
  },
]

for (const { table, field, row, theirs, path } of forms)
  test(`after a conflict over ${table}.${field}, the next save counts`, async ({ page }) => {
    const id = newId()
    const form = page.locator(`form:has([value="${id}"]):has([name="${field}"])`)
    const input = form.locator(`[name="${field}"]`)
    const save = form.getByRole('button', { name: /^Save/ }).first()
    const stored = () => query(`SELECT "${field}" FROM "${table}" WHERE "id" = $1`, id).then(JSON.stringify)
    await insertRows([table, { id, ...row }])
    await signInAs(page, 'organizer')
    await page.goto(`/organize/${path(id)}`)

    await query(`UPDATE "${table}" SET ${theirs} WHERE "id" = $1`, id)
    await input.fill('cortado')
    await save.click()
    await expect(form).toContainText(/Someone else just.*espresso/)
    await expect(input).toHaveValue('cortado')

    await save.click()
    await expect(page.getByText('Someone else just')).toHaveCount(0)
    await expect.poll(stored).toContain('cortado')
    await query(`DELETE FROM "${table}" WHERE "id" = $1`, id)
  })
