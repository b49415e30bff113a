import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { insertion, rowsOf } from '#tests/support/database/rows'
import { signInByApi, signInByMail } from '#tests/support/sites/site'

const id = newId()
const url = `https://example.org/${id}`
const markdown = `## Retry storms

*5 votes, 10 minutes*

> Why 27 requests?

- Decision: No retries in the proxy.
- [x] Count the layers
- ${url}#jitter

### Takeaways

- Retry in one layer only.

## Not reached

- Gossip (0 votes)`

test('typed notes lead with each takeaway, keep their anchors, link to the library, and print', async ({
  page,
  request,
}) => {
  const times = { startsAt: new Date('2022-04-15T01:00Z'), endsAt: new Date('2022-04-15T02:00Z') }
  const event = await aMeeting('Retries', { date: '2022-04-14', ...times })
  await signInByApi(request, 'organizer')
  for (const data of [{ action: 'begin' }, { action: 'publish', revision: 0, markdown }])
    await expect(await request.post(`/api/organize/events/${event.id}/notes`, { data })).toBeOK()
  const paper = { id, slug: id, title: 'On jitter', kind: 'paper', line: '', url }
  await rowsOf(await siteDatabase(), ...insertion('Resource', paper))

  await page.setViewportSize({ width: 320, height: 664 })
  await page.goto(`/events/${event.slug}?from=mail#h-takeaways`)
  await expect(page).toHaveURL(`/notes/${event.slug}?from=mail#h-takeaways`)
  await expect(page.locator(':target').locator('..')).toContainText('Retry in one layer only.')

  const notes = page.getByRole('article')
  await expect(notes.getByRole('heading', { level: 2 })).toHaveText(['Retry storms', 'Not reached'])
  await expect(notes.getByRole('heading', { level: 3, name: /^(?!Before|Later)/ })).toHaveText([
    'Takeaways',
    'Decided',
    'Done',
  ])
  await expect(page.getByText('Retry in one layer only.', { exact: true })).toHaveCount(1)
  await expect(page.locator('.notes-page img')).toBeHidden()
  await expect(notes).not.toContainText('0 votes')
  await expect(notes.getByRole('link', { name: 'On jitter', exact: true })).toHaveAttribute('href', `${url}#jitter`)
  expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])

  await page.setViewportSize({ width: 1440, height: 900 })
  await expect(page.locator('.notes-page img')).toBeVisible()
  await page.getByRole('navigation', { name: 'Topics' }).getByRole('link', { name: 'Retry storms 10 min' }).click()
  await expect(page.locator(':target')).toHaveText('Retry storms')

  await page.emulateMedia({ media: 'print' })
  await expect(notes.getByText('Why 27 requests?')).toBeVisible()
  await expect(page.getByRole('link', { name: /^(?:Notes|Earlier notes|Later notes|In our library)/ })).toHaveCount(0)
  await expect(notes.locator('section').last()).toHaveCSS('break-inside', 'auto')
  await page.emulateMedia({ media: 'screen' })

  const back = page.getByRole('main').locator('header').getByRole('link')
  await notes.getByRole('link', { name: 'Retry storms', exact: true }).click()
  await expect(back).toHaveText(['Notes', 'Retries'])
  await page.getByRole('link', { name: 'In our library: On jitter' }).click()
  await expect(back).toHaveText(['Library', 'Papers'])
  await rowsOf(await siteDatabase(), 'DELETE FROM "Resource" WHERE "id" = $1', [id])
})

for (const javaScriptEnabled of [true, false])
  test.describe(javaScriptEnabled ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled })

    test('Preview shows notes as readers get them', async ({ page }) => {
      const times = { startsAt: new Date('2022-05-13T01:00Z'), endsAt: new Date('2022-05-13T02:00Z') }
      const event = await aMeeting('Budgets', { date: '2022-05-12', ...times })
      await signInByApi(page.request, 'organizer')
      const title = newId().slice(-12)
      const text = `## ${title}\n\n- A plain note.\n- [ ] Count\n\nTakeaway: Cap early.`
      for (const data of [{ action: 'begin' }, { action: 'publish', revision: 0, markdown: text }])
        await expect(await page.request.post(`/api/organize/events/${event.id}/notes`, { data })).toBeOK()

      await page.goto(`/notes/${event.slug}`)
      const published = await page.getByRole('article').textContent()
      expect(published).toMatch(/Cap early\.\s*A plain note\.\s*To do/)

      await page.goto(`/organize/events/${event.id}/notes`)
      await expect(page.getByRole('article')).toHaveText(published?.replace(title, `${title}Edit: ${title}`) ?? '')

      await page.goto(`/organize/events/${event.id}/notes?edit=1`)
      if (javaScriptEnabled) await page.locator('.cm-content').waitFor()
      await page.getByRole('button', { name: 'Preview' }).click()
      await expect(page.getByRole('region', { name: /^Preview/ })).toHaveText(published ?? '')
    })
  })

test('a note-taker shows their name on the page of a past meeting, and stays there', async ({ page, request }) => {
  const times = { startsAt: new Date('2022-06-10T01:00Z'), endsAt: new Date('2022-06-10T02:00Z') }
  const event = await aMeeting('Roles', { date: '2022-06-09', ...times })
  await signInByApi(request, 'organizer')
  for (const data of [{ action: 'begin' }, { action: 'publish', revision: 0, markdown: 'We talked.' }])
    await expect(await request.post(`/api/organize/events/${event.id}/notes`, { data })).toBeOK()

  const email = `${newId()}@example.org`
  await signInByMail(page.request, email, 'Noor Haddad')
  const addRole = `INSERT INTO "EventRole" ("eventId", "personId", "role") SELECT $1, "id", 'note-taker' FROM "Person" WHERE "email" = $2`
  await rowsOf(await siteDatabase(), addRole, [event.id, email])

  await page.goto(`/events/${event.slug}#roles`)
  await page.getByRole('button', { name: 'Show my name' }).click()
  await expect(page.locator('#roles')).toContainText('Noor Haddad')
  await expect(page).toHaveURL(`/notes/${event.slug}#roles`)
})
