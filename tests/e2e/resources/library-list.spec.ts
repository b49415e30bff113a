import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { signInAs } from '#tests/support/sites/site'

const removeTagged = async (tag: string) => {
  const database = await siteDatabase()
  await rowsOf(database, 'DELETE FROM "Resource" WHERE $1 = ANY("tags")', [tag])
  await rowsOf(database, 'DELETE FROM "Tag" WHERE "key" = $1', [tag])
}

test.describe('on a phone without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 390, height: 664 } })

  test('results are on the first screen, filters combine, and tags are links', async ({ page }) => {
    const titles = page.getByRole('main').getByRole('heading', { level: 3 })
    await page.goto('/resources')
    await page.getByRole('link', { name: 'Show more' }).click()
    await expect(titles).toHaveCount(24)
    await page.getByRole('link', { name: 'Next page' }).click()
    await expect(page).toHaveURL('/resources?page=3')
    await page.getByLabel('Type').selectOption('Papers')
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page).toHaveURL('/resources?kind=paper&sort=recent')
    await expect(titles.first()).toBeInViewport({ ratio: 1 })

    await page.goto('/resources?kind=paper&tag=raft')
    await page.getByLabel('Sort by').selectOption('Title')
    await page.getByRole('button', { name: 'Apply' }).click()
    await expect(page).toHaveURL('/resources?tag=raft&kind=paper&sort=title')
    await expect(titles).toContainText(['In Search of an Understandable Consensus Algorithm'])
    await page.getByRole('searchbox', { name: 'Search the library' }).fill('understandable')
    await page.getByRole('button', { name: 'Find' }).click()
    await expect(page).toHaveURL('/resources?kind=paper&tag=raft&sort=title&q=understandable')
    await page.getByRole('link', { name: 'Remove filter: raft' }).click()
    await expect(page).toHaveURL('/resources?kind=paper&sort=title&q=understandable')

    await titles.first().getByRole('link').click()
    await page.getByRole('link', { name: 'consensus', exact: true }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('consensus')
    await expect(page.getByRole('heading', { name: 'Talks' })).toBeVisible()
  })
})

test('the first page says what to read, and a menu gives the plain list', async ({ page }) => {
  const main = page.getByRole('main')
  const startHere = main.getByRole('region', { name: 'Start here' })
  await page.goto('/resources')
  await expect(startHere.getByRole('link')).toHaveCount(3)
  await expect(main.getByRole('navigation', { name: 'Tags' }).locator('a[href^="/tags/"]')).toHaveCount(7)
  const topics = main.getByRole('region', { name: 'Came up at our table' }).getByRole('heading', { level: 3 })
  await expect(topics.first().getByRole('link')).toHaveAttribute('href', /^\/notes\//)
  await expect(main.getByRole('button', { name: 'Apply' })).toBeHidden()

  await main.getByLabel('Type').focus()
  await main.getByLabel('Type').selectOption('Books')
  await expect(page).toHaveURL('/resources?kind=book')
  await expect(startHere).toHaveCount(0)
  await expect(main.getByLabel('Type')).toBeFocused()
  await page.goBack()
  await expect(startHere).toBeVisible()
  await expect(main.getByLabel('Type')).toHaveValue('')
})

test('a pasted link finds its entry whatever is filtered, or can be added', async ({ page }) => {
  const main = page.getByRole('main')
  const paste = async (text: string) => {
    await main.getByRole('searchbox').fill(text)
    await main.getByRole('searchbox').press('Enter')
  }
  await page.goto('/resources?kind=book')
  await paste('Watch this: https://youtu.be/k10_trKtKNk?si=shared')
  await expect(main.getByRole('heading', { level: 3 })).toHaveText(['A 15-minute introduction to distributed systems'])

  await paste(`https://example.org/new?utm_campaign=${'long'.repeat(100)}`)
  await expect(main.getByRole('link', { name: 'Add this link' })).toHaveAttribute(
    'href',
    '/suggest?url=https%3A%2F%2Fexample.org%2Fnew',
  )
})

for (const javaScriptEnabled of [true, false])
  test(`a fourth entry for Start here keeps its form ${javaScriptEnabled ? 'with' : 'without'} JavaScript`, async ({
    browser,
  }) => {
    const page = await (await browser.newContext({ javaScriptEnabled })).newPage()
    const mark = page.getByRole('checkbox', { name: 'Show under “Start here”' })
    await signInAs(page, 'organizer')
    await page.goto('/organize/library')
    await page.getByRole('link', { name: 'Start here' }).click()
    await expect(page.getByRole('row').filter({ hasText: 'Start here' })).toHaveCount(3)
    await page.getByRole('link', { name: 'Study notes: distributed systems' }).click()
    await expect(mark).toBeChecked()

    await page.goto('/organize/library/resources/new')
    await page.getByLabel('Title').fill('One too many')
    await mark.check()
    await page.getByRole('button', { name: 'Add to library' }).click()
    await expect(mark).toHaveAccessibleDescription(/already has three entries: “A 15-minute introduction/)
    await expect(mark).toBeChecked()
    await expect(page.getByLabel('Title')).toHaveValue('One too many')
    await page.context().close()
  })

for (const javaScriptEnabled of [true, false])
  test(`a suggestion is approved, placed on the curve and merged ${javaScriptEnabled ? 'with' : 'without'} JavaScript`, async ({
    browser,
    baseURL,
  }) => {
    const open = async () => (await browser.newContext({ javaScriptEnabled })).newPage()
    const [member, organizer] = [await open(), await open()]
    await signInAs(member, 'member')
    await signInAs(organizer, 'organizer')
    const tag = `t${newId().slice(0, 8)}`
    const title = `Brewing ${tag}`
    // On this machine, so the site refuses to read it.
    const url = `${baseURL}/${tag}`
    const paste = async (address: string) => {
      await member.getByLabel('Paste a link').fill(address)
      if (!javaScriptEnabled) await member.getByRole('button', { name: 'Continue' }).click()
    }

    await member.goto('/resources')
    await member.getByRole('link', { name: 'Add a link' }).click()
    await paste(url)
    await expect(member.getByText('We couldn’t read that page.')).toBeVisible()
    await member.getByLabel('Title').fill(title)
    await member.getByText('Tags and details').click()
    await member.getByLabel('Tags').fill(tag)
    await member.getByRole('button', { name: 'Suggest it' }).click()
    await expect(member.getByRole('listitem').filter({ hasText: title })).toBeVisible()

    await organizer.goto('/organize/library')
    await organizer.getByRole('link', { name: /^Suggestions \d+$/ }).click()
    await organizer.getByRole('button', { name: `Approve : ${title}` }).click()
    await expect(organizer.getByText('Approved. It’s in the library now.')).toBeVisible()
    await paste(`${url}?utm_source=newsletter`)
    await member.getByRole('link', { name: title }).click()
    await expect(member.getByRole('heading', { level: 1 })).toHaveText(title)

    await organizer.goto(`/organize/library?tag=${tag}`)
    await organizer.getByRole('link', { name: title }).click()
    await organizer.getByRole('button', { name: 'Save', exact: true }).click()
    await expect(organizer).toHaveURL(new RegExp(`/organize/library[?]tag=${tag}`))

    await organizer.goto(`/tags/${tag}`)
    await expect(organizer.getByRole('heading', { level: 1 })).toHaveText(tag)
    await expect(organizer.getByText('Place on the adoption curve')).toHaveCount(0)
    await organizer.getByRole('link', { name: 'Edit' }).click()
    await organizer.getByLabel('Definition').fill('Hot water, slowly.')
    await organizer.getByLabel('Place on the adoption curve').selectOption('Early adopters')
    await organizer.getByRole('button', { name: 'Save' }).click()
    await organizer.getByRole('link', { name: 'See the whole curve' }).click()
    await organizer.getByText('Show as a table').click()
    await expect(organizer.getByRole('row').filter({ hasText: tag })).toContainText('Early adopters')
    await organizer.getByRole('listitem').filter({ hasText: 'Early adopters' }).getByRole('link', { name: tag }).click()
    await expect(organizer.getByText('Hot water, slowly.')).toBeVisible()

    await organizer.goto('/organize/library/resources/new')
    await organizer.getByLabel('Title').fill(`${title}, the book`)
    await organizer.getByLabel('Other names').fill('The kettle book\nTea, slowly')
    await organizer.getByLabel('Web address').fill(url)
    await organizer.getByRole('button', { name: 'Add to library' }).click()
    await expect(organizer.getByRole('link', { name: 'See it in the library' })).toBeVisible()
    await organizer.getByLabel('Web address').clear()
    await organizer.getByRole('button', { name: 'Add to library' }).click()
    await organizer.getByRole('link', { name: title, exact: true }).click()
    await organizer.getByRole('button', { name: `Merge into ${title}, the book` }).click()
    await organizer.getByRole('alertdialog').getByRole('button', { name: 'Merge' }).click()
    await expect(organizer.getByRole('heading', { level: 1 })).toHaveText(`${title}, the book`)
    await expect(organizer.getByLabel('Web address')).toHaveValue(url)
    await expect(organizer.getByLabel('Other names')).toHaveValue(`The kettle book\nTea, slowly\n${title}`)
    await member.reload()
    await expect(member.getByRole('heading', { level: 1 })).toHaveText(`${title}, the book`)

    await removeTagged(tag)
    for (const page of [member, organizer]) await page.context().close()
  })

for (const javaScriptEnabled of [true, false])
  test(`entries are tagged, retyped and deleted in their list ${javaScriptEnabled ? 'with' : 'without'} JavaScript`, async ({
    browser,
  }) => {
    const page = await (await browser.newContext({ javaScriptEnabled })).newPage()
    const tag = `t${newId().slice(-8)}`
    const add = async (from: number, to: number) =>
      rowsOf(
        await siteDatabase(),
        `INSERT INTO "Resource" ("id", "slug", "title", "kind", "line", "tags", "createdAt")
         SELECT gen_random_uuid(), $1 || n, 'Kettle ' || n, 'talk', '', ARRAY[$1], '2001-01-01' FROM generate_series($2::int, $3) n`,
        [tag, from, to],
      )
    const bar = page.getByRole('region', { name: 'Selected entries' })
    const all = (count: number) => page.getByRole('checkbox', { name: `Select all ${count}` })
    const question = page.getByRole('alertdialog')
    await add(1, 26)
    await signInAs(page, 'organizer')
    await page.goto(`/organize/library?tag=${tag}&unlinked=on`)
    await expect(bar).toBeHidden()

    await all(26).check()
    // Without JavaScript, a row's box couldn't take it out of “all”.
    await expect(page.getByRole('checkbox', { name: 'Select Kettle 2', exact: true })).toBeVisible({
      visible: javaScriptEnabled,
    })
    await bar.getByText('Add tag').click()
    if (javaScriptEnabled) await expect(bar.getByRole('textbox', { name: 'Tags' })).toBeFocused()
    await bar.getByRole('textbox', { name: 'Tags' }).fill(`${tag}-tea`)
    await page.keyboard.press('Enter')
    await expect(page.getByText('26 entries changed.')).toBeVisible()

    await test.step('“all” refuses other entries, even as many', async () => {
      await all(26).check()
      await rowsOf(await siteDatabase(), `DELETE FROM "Resource" WHERE "slug" = $1 || 26`, [tag])
      await add(26, 26)
      await bar.getByText('Set type').click()
      await bar.getByRole('button', { name: 'Book' }).click()
      await expect(bar.getByRole('alert')).toContainText('These entries just changed')
      await all(26).uncheck()
    })

    await page.getByRole('checkbox', { name: 'Select Kettle 2', exact: true }).check()
    await bar.getByText('Set type').click()
    await bar.getByRole('button', { name: 'Book' }).click()
    await expect(page.getByText('1 entry changed.')).toBeVisible()

    await all(26).check()
    await bar.getByRole('button', { name: 'Delete' }).click()
    await expect(question.getByRole('listitem')).toHaveText(['Books: 1', 'Talks: 25'])
    if (javaScriptEnabled) await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused()
    await add(27, 27)
    await question.getByRole('button', { name: 'Delete' }).click()
    await expect(bar.getByRole('alert')).toContainText('These entries just changed, so we did nothing.')

    await expect(all(27)).toBeChecked()
    await bar.getByRole('button', { name: 'Delete' }).click()
    await question.getByRole('button', { name: 'Cancel' }).click()
    await expect(question).toBeHidden()
    await bar.getByRole('button', { name: 'Delete' }).click()
    await question.getByRole('button', { name: 'Delete' }).click()
    await expect(page.getByText('27 entries deleted.')).toBeVisible()
    await expect(page.getByText('Nothing found.')).toBeVisible()
    await page.context().close()
  })
