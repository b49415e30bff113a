import { expect, type Page } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { signInAs } from '#tests/support/sites/site'

test.use({ viewport: { width: 390, height: 664 } })

const mark = () => `t${newId().slice(0, 8)}`

async function aResourceWith(tags: string[]): Promise<string> {
  const id = newId()
  const insert = `INSERT INTO "Resource" ("id", "slug", "title", "kind", "line", "tags") VALUES ($1, $2, $2, 'book', '', $3)`
  await rowsOf(await siteDatabase(), insert, [id, mark(), tags])
  return id
}

const remove = async (column: 'id' | 'title', value: string) =>
  rowsOf(await siteDatabase(), `DELETE FROM "Resource" WHERE "${column}" = $1`, [value])

async function rename(page: Page, name: string): Promise<void> {
  await page.getByRole('link', { name: 'Edit' }).click()
  await page.getByLabel('Name', { exact: true }).fill(name)
  await page.getByRole('button', { name: 'Save' }).click()
}

for (const javaScriptEnabled of [true, false])
  test.describe(javaScriptEnabled ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled })

    test('an organizer renames, merges and deletes a tag, and its first address follows', async ({ page }) => {
      const [first, second, other] = [mark(), mark(), mark()]
      const id = await aResourceWith([first, other])
      await signInAs(page, 'organizer')

      await page.goto(`/tags/${first}`)
      await rename(page, second)
      await expect(page.getByText('Renamed. Old links lead here now.')).toBeVisible()

      await rename(page, other)
      await expect(page.getByText(`Merge “${second}” into “${other}”?`)).toBeInViewport()
      await page.getByRole('button', { name: 'Merge tags' }).click()
      await expect(page.getByText('Merged. Old links lead here now.')).toBeVisible()
      await page.goto(`/tags/${first}`)
      await expect(page).toHaveURL(`/tags/${other}`)

      await page.getByRole('link', { name: 'Edit' }).click()
      await page.getByRole('button', { name: 'Delete tag' }).click()
      await page.getByRole('alertdialog').getByRole('button', { name: 'Delete tag' }).click()
      await expect(page.getByText('Tag deleted.')).toBeVisible()
      await page.goto(`/tags/${first}`)
      await expect(page).toHaveURL('/tags')
      await remove('id', id)
    })
  })

test('an organizer adds a link with a paste and one press', async ({ page, context, baseURL }) => {
  const title = mark()
  await context.grantPermissions(['clipboard-write'])
  await signInAs(page, 'organizer')
  await page.goto('/resources')
  await page.getByRole('link', { name: 'Add a link' }).click()

  // The link is on this machine, so the site refuses to read it.
  await page.getByLabel('Paste a link').focus()
  await page.evaluate((text) => navigator.clipboard.writeText(text), `“${title}”\n${baseURL}/${title}.`)
  await page.keyboard.press('ControlOrMeta+V')
  await expect(page.getByLabel('Title')).toHaveValue(title)

  const add = page.getByRole('button', { name: 'Add to library' })
  await expect(add).toBeInViewport({ ratio: 1 })
  await add.click()
  await expect(page.getByText('Added. It’s in the library now.')).toBeVisible()
  await expect(page.getByRole('link', { name: title })).toBeVisible()
  await remove('title', title)
})

test('a link that Android shares is still there after signing in', async ({ page, request, baseURL }) => {
  const { action, params } = (await (await request.get('/manifest.webmanifest')).json()).share_target
  const url = `${baseURL}/${'long'.repeat(60)}`
  await page.goto(`${action}?${new URLSearchParams({ [params.title]: 'Slow tea', [params.text]: url })}`)
  const back = await page.locator('main [name="to"]').first().inputValue()

  await signInAs(page, 'member')
  await page.goto(back)
  await expect(page.getByLabel('Title')).toHaveValue('Slow tea')
  await expect(page.getByLabel('Web address')).toHaveValue(url)
  await expect(page.getByRole('button', { name: 'Suggest it' })).toBeInViewport({ ratio: 1 })
})

test('the tags field completes a tag that is in use', async ({ page }) => {
  const tag = mark()
  const id = await aResourceWith([`${tag}ence`])
  await signInAs(page, 'organizer')
  await page.goto('/organize/library/entries/new')
  await expect(page.getByRole('list', { name: 'Already in use' }).getByRole('button').first()).toBeEnabled()

  await page.getByLabel('Tags').fill(`tea, ${tag}ency`)
  await page.getByRole('button', { name: `${tag}ence` }).click()
  await expect(page.getByLabel('Tags')).toHaveValue(`tea, ${tag}ence, `)
  await remove('id', id)
})
