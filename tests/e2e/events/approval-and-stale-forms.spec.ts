import { type APIRequestContext, expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { awaitConfirmLink, confirmSeat, expectSeatSaved, saveSeatButton } from '#tests/support/browser/guest'
import { awaitMail, freshAddress, publishEvent, signInAs, signInByMail } from '#tests/support/sites/site'

async function edit(organizer: APIRequestContext, id: string, change: object): Promise<void> {
  const path = `/api/organize/events/${id}`
  const data = { ...(await (await organizer.get(path)).json()), ...change }
  await expect(await organizer.post(path, { data })).toBeOK()
}

test('an organizer reads answers, declines one RSVP with a reason, and approves the rest', async ({
  page,
  browser,
  request,
  baseURL,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await publishEvent(page, `By approval ${newId().slice(0, 6)}`)
  await edit(page.request, id, { approves: true, questions: 'Lunch? Vegan | Meat' })
  const guest = await browser.newPage({ baseURL: baseURL ?? '' })
  const emails = { Di: freshAddress('di'), Ana: freshAddress('ana'), Bo: freshAddress('bo'), Cy: freshAddress('cy') }
  for (const [name, email] of Object.entries(emails)) {
    await request.post(`/api/events/${slug}/rsvps`, { data: { name, email, topic: `${name}’s topic` } })
    await guest.goto(await awaitConfirmLink(request, email))
    await guest.getByLabel('Lunch?').selectOption('Vegan')
    await confirmSeat(guest)
    await expect(guest.getByText('goes on the board once you’re approved')).toBeVisible()
  }
  await edit(page.request, id, { questions: 'Who sent you?\nYour lunch? Vegan bowl | Meat' })
  await guest.reload()
  await expect(guest.getByLabel('Your lunch?')).toHaveValue('Vegan')

  await page.goto(`/organize/events/${id}/door`)
  await page.getByRole('button', { name: 'Approve Di' }).click()
  await expect(page.getByRole('button', { name: 'Check in Di' })).toBeVisible()

  await page.goto(`/organize/events/${id}/guests`)
  await expect(page.getByRole('listitem').filter({ hasText: 'Cy’s topic' })).toContainText('Lunch? Vegan')
  await expect(page.getByText(emails.Cy)).toHaveCount(1)
  await page.getByRole('link', { name: 'Add a guest' }).click()
  await expect(page.getByRole('button', { name: 'Add guest' })).toBeVisible()
  await expect(page.getByRole('button', { name: 'Approve all' })).toHaveCount(0)
  await expect(page.getByRole('row', { name: emails.Cy }).getByRole('button', { name: 'Approve Cy' })).toBeVisible()
  await page.getByRole('link', { name: 'Decline Cy' }).click()
  await page.getByRole('link', { name: 'Cancel', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Approve all' })).toBeVisible()
  await page.getByRole('link', { name: 'Decline Cy' }).click()
  await page.getByLabel('Reason').fill('This one is for members.')
  await page.getByRole('button', { name: 'Decline RSVP' }).click()
  expect((await awaitMail(request, emails.Cy, /RSVP declined/)).text).toContain('This one is for members.')
  await page.getByRole('button', { name: 'Approve all' }).click()
  await expect(page.getByRole('row', { name: /Going/ })).toHaveCount(3)
  await guest.reload()
  await expect(guest.getByText('An organizer declined your RSVP.')).toBeVisible()
  await expect(guest.getByText('We’ll email you the link')).toHaveCount(0)
  const shown = async () => (await request.get(`/events/${slug}`)).text()
  await expect.poll(shown).toContain('Bo’s topic')
  expect(await shown()).not.toContain('Cy’s topic')
  await guest.close()
})

test('a member keeps what they typed if the choices changed while their form was open', async ({
  page,
  browser,
  baseURL,
}) => {
  await signInAs(page, 'organizer')
  const { id, slug } = await publishEvent(page, `With lunch ${newId().slice(0, 6)}`)
  await edit(page.request, id, { questions: 'Who sent you?\nLunch? Soup | Fish' })
  const member = await browser.newPage({ baseURL: baseURL ?? '' })
  await signInByMail(member.request, freshAddress('mia'), 'Mia')
  await member.goto(`/events/${slug}`)
  await member.getByLabel('Who sent you?').fill('Bo')
  await member.getByLabel('Lunch?').selectOption('Fish')
  await edit(page.request, id, { questions: 'Lunch? Soup | Salad\nWho sent you?' })
  await saveSeatButton(member).click()
  await expect(member.getByLabel('Lunch?')).toHaveAttribute('aria-invalid', 'true')
  await expect(member.getByLabel('Who sent you?')).toHaveValue('Bo')
  await saveSeatButton(member).click()
  await expectSeatSaved(member)
  await member.close()
})

test('an organizer takes a talk from its offer to the event’s page, as Help says', async ({ page, request }) => {
  const [topic, email] = [`Zab${newId().slice(0, 6)}`, freshAddress('sam')]
  await signInByMail(request, email, 'Sam')
  await expect(
    await request.post('/api/offers', { data: { kind: 'speaker', topic, about: 'Logs.', name: 'Sam', email } }),
  ).toBeOK()
  await signInAs(page, 'organizer')
  const { id, slug } = await publishEvent(page, `With a talk ${newId().slice(0, 6)}`, 2)
  await page.goto('/organize/offers')
  await page.getByRole('searchbox', { name: 'Search offers' }).fill(topic)
  await page.getByRole('button', { name: 'Find', exact: true }).click()
  await expect(page).toHaveURL(/q=/)
  await expect(page.getByRole('row')).toHaveText([/^From/, new RegExp(topic)])
  await page.getByRole('row').filter({ hasText: topic }).getByRole('link').click()
  await page.getByLabel('Your answer').fill('Gladly.')
  await page.getByRole('button', { name: 'Send answer' }).click()
  await page.getByLabel('Planned for').selectOption(id)
  await page.getByRole('button', { name: 'Save event' }).click()
  await expect(page.getByText('Moved to Planned.')).toBeVisible()
  await expect(page.getByRole('button', { name: /^Publish/ })).toHaveCount(0)
  await page.getByRole('button', { name: 'Add to event' }).click()
  await expect(page.getByText('Added to the event’s page.')).toBeVisible()
  await page.goto(`/organize/offers?q=${encodeURIComponent(topic)}`)
  await expect(page.getByRole('row').filter({ hasText: topic })).toBeVisible()
  await page.goto(`/events/${slug}`)
  await expect(page.getByRole('listitem').filter({ hasText: topic })).toContainText('Sam')
})

test('two organizers publish a wanted topic, and the second keeps their text', async ({ page, context, request }) => {
  const [topic, email] = [`Zab${newId().slice(0, 6)}`, freshAddress('leo')]
  await signInByMail(request, email, 'Leo')
  const data = { kind: 'speaker', side: 'learn', topic, about: 'Logs.', name: 'Leo', email }
  await expect(await request.post('/api/offers', { data })).toBeOK()
  await signInAs(page, 'organizer')
  await page.goto('/organize/offers')
  await page.getByRole('row').filter({ hasText: topic }).getByRole('link').click()
  await page.getByLabel('Topic', { exact: true }).fill(`${topic} for everyone`)
  const other = await context.newPage()
  await other.goto(page.url())
  await other.getByRole('button', { name: 'Publish topic' }).click()
  await expect(other.getByRole('button', { name: 'Unpublish' })).toBeVisible()

  await page.getByRole('button', { name: 'Publish topic' }).click()
  await expect(page.getByRole('main').getByRole('alert')).toContainText(`published this as “${topic}”`)
  await page.getByRole('button', { name: 'Save topic' }).click()
  await expect(page.getByText('Published. Everyone can read it now.')).toBeVisible()
  await page.goto('/get-involved')
  await expect(page.getByText(`${topic} for everyone`).first()).toBeVisible()
})
