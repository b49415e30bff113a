import { expect } from '@playwright/test'
import { test } from '#tests/e2e/support/browser'
import { aResource, freshTag, removeResource } from '#tests/support/sites/library'
import { signInAs } from '#tests/support/sites/site'

test.use({ viewport: { width: 390, height: 664 } })

test('the question before two tags are merged comes into sight', async ({ page }) => {
  const [one, other] = [freshTag(), freshTag()]
  const id = await aResource({ tags: [one, other] })
  await signInAs(page, 'organizer')
  await page.goto(`/organize/library/tags/${one}`)

  await page.getByLabel('Name', { exact: true }).fill(other)
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByText(`Merge “${one}” into “${other}”?`)).toBeInViewport()
  await page.getByRole('button', { name: 'Merge tags' }).click()
  await expect(page.getByText('Merged. Old links lead here now.')).toBeVisible()
  await removeResource('id', id)
})

test('an organizer adds a link with a paste and one press', async ({ page, context, baseURL }) => {
  const title = freshTag()
  await context.grantPermissions(['clipboard-write'])
  await signInAs(page, 'organizer')
  await page.goto('/suggest')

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

  await test.step('the clipboard of a phone’s keyboard, which only inserts text, needs no press either', async () => {
    await page.goto('/suggest')
    await page.getByLabel('Paste a link').fill(`${baseURL}/${title}`)
    await expect(page.getByText('That’s already in the library.')).toBeVisible()
  })
  await removeResource('title', title)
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
  const tag = freshTag()
  const id = await aResource({ tags: [`${tag}ence`] })
  await signInAs(page, 'organizer')
  await page.goto('/organize/library/entries/new')
  await expect(page.getByRole('list', { name: 'Already in use' }).getByRole('button').first()).toBeEnabled()

  await page.getByLabel('Tags').fill(`tea, ${tag}ency`)
  await page.getByRole('button', { name: `${tag}ence` }).click()
  await expect(page.getByLabel('Tags')).toHaveValue(`tea, ${tag}ence, `)
  await removeResource('id', id)
})
