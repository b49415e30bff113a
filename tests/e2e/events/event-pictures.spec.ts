import { expect, type Locator, type Page } from '@playwright/test'
import sharp from 'sharp'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { signInAs, unfold } from '#tests/support/sites/site'

const photo = (background: string) =>
  sharp({ create: { width: 900, height: 600, channels: 3, background } })
    .jpeg()
    .toBuffer()

async function choose(page: Page, name: string, background: string, alt: string): Promise<void> {
  // The name ends wrongly, as after a careless rename.
  await page
    .locator(`input[name=${name}]`)
    .setInputFiles({ name: 'photo.png', mimeType: 'image/png', buffer: await photo(background) })
  await page.getByLabel(`What the ${name} shows`).fill(alt)
}

/** Expects that the page keeps the place of a picture free while it loads. */
async function keepsThePlace(page: Page, picture: Locator): Promise<void> {
  const loaded = () => picture.evaluate((img: HTMLImageElement) => img.naturalWidth)
  await expect.poll(loaded).toBeGreaterThan(0)
  const after = await picture.boundingBox()
  await page.route('**/pictures/**', (route) => route.abort())
  await page.reload()
  expect(await loaded()).toBe(0)
  expect(await picture.boundingBox()).toEqual(after)
}

for (const scripts of [true, false]) {
  test(`an organizer previews a draft with its pictures, then publishes it, ${scripts ? 'with' : 'without'} JavaScript`, async ({
    browser,
    request,
    baseURL,
  }) => {
    const page = await (await browser.newContext({ javaScriptEnabled: scripts, baseURL: baseURL ?? '' })).newPage()
    await signInAs(page, 'organizer')
    await page.goto('/organize/events/new')
    await page.getByLabel('Title').fill(`Pictured ${newId().slice(0, 6)}`)
    await page.getByLabel('Date').fill('2098-03-13')
    await page.getByLabel('Format').selectOption('In person')
    await page.getByLabel('Place').fill('')
    await choose(page, 'cover', '#a04020', 'People around a table')
    await page.getByRole('button', { name: 'Save draft' }).click()
    // The upload outlasts a refusal.
    await expect(page.getByText('We have your new picture.')).toBeVisible()
    // The cover comes first. The form may also show the photo of the latest event's place.
    await expect(page.locator('.drop-thumbnail img').first()).not.toHaveJSProperty('naturalWidth', 0)
    await page.getByLabel('Place').fill(`Room ${newId()}`)
    await page.getByRole('button', { name: 'Save draft' }).click()
    await page.getByRole('link', { name: 'Edit event' }).click()
    await unfold(page, 'Getting there')
    await choose(page, 'photo', '#2040a0', 'A blue door')
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await expect(page).not.toHaveURL(/edit$/)
    await page.getByRole('link', { name: 'View', exact: true }).click()

    await expect(page.getByText('Preview. Only organizers see this page.')).toBeVisible()
    await expect(page.getByRole('img', { name: 'A blue door' })).toBeVisible()
    await expect(page.locator('meta[name=robots]')).toHaveAttribute('content', /noindex/)
    await expect(page.locator('#rsvp').getByText('Save a seat')).toBeVisible()
    const cover = page.getByRole('img', { name: 'People around a table' })
    const file = (await cover.getAttribute('src')) ?? ''
    const address = new URL(page.url()).pathname
    expect((await request.get(address)).status()).toBe(404)
    expect((await request.get(file)).status()).toBe(404)

    await Promise.all([page.waitForURL(/done=published/), page.getByRole('button', { name: 'Publish' }).click()])
    const answer = await request.get(file)
    expect(answer.headers()).toMatchObject({ 'content-type': 'image/webp', 'cache-control': /immutable/ })
    await page.goto(address)
    await expect(page.getByText('Preview.')).toBeHidden()
    await expect(cover).toBeVisible()
    if (scripts) await keepsThePlace(page, cover)
    expect((await request.get(`${address}/picture.png`)).headers()['content-type']).toBe('image/png')
    await page.context().close()
  })
}

for (const scripts of [true, false]) {
  test(`an organizer shuffles a generated cover, ${scripts ? 'with' : 'without'} JavaScript`, async ({
    browser,
    baseURL,
  }) => {
    const page = await (await browser.newContext({ javaScriptEnabled: scripts, baseURL: baseURL ?? '' })).newPage()
    await signInAs(page, 'organizer')
    const data = { title: 'Shuffled #12', date: '2098-04-13', startTime: '18:00', endTime: '19:00', mode: 'online' }
    const { id } = await (await page.request.post('/api/organize/events', { data })).json()
    const cover = page.getByRole('img', { name: 'The generated cover' })
    const open = async () => {
      await page.goto(`/organize/events/${id}/edit`)
      return Number(/-(\d+)-12\.svg$/.exec((await cover.getAttribute('src')) ?? '')?.[1])
    }
    const first = await open()
    if (scripts) {
      await page.getByRole('button', { name: 'Shuffle' }).click()
      await expect(cover).toHaveAttribute('src', new RegExp(`-${first + 1}-12`))
      await expect.poll(() => cover.evaluate((img: HTMLImageElement) => img.naturalWidth)).toBe(760)
    } else await page.getByLabel('Shuffle the cover').check()
    await page.getByRole('button', { name: 'Save', exact: true }).click()
    await page.waitForURL((url) => !url.pathname.endsWith('/edit'))
    expect(await open()).toBe(first + 1)
    await expect(await page.request.post(`/api/organize/events/${id}/cover`, { data: { action: 'shuffle' } })).toBeOK()
    expect(await open()).toBe(first + 2)
  })
}
