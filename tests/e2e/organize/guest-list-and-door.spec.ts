import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { hydrated, test } from '#tests/e2e/support/browser'
import { aMeeting, postponeMeeting } from '#tests/support/database/dump'
import { freshAddress, openPageMenu, openRowMenu, signInAs } from '#tests/support/sites/site'

test('the focus goes into what an event’s links open, and back to the link', async ({ page }) => {
  await signInAs(page, 'organizer')
  const { id } = await aMeeting('In focus')
  const guest = { action: 'add', name: 'Gus Lima', email: freshAddress('gus') }
  await page.request.post(`/api/organize/events/${id}/guests`, { data: guest })
  await page.goto(`/organize/events/${id}/guests`)

  await test.step('the question before a guest is removed', async () => {
    const row = page.getByRole('row').filter({ hasText: guest.email })
    await openRowMenu(row)
    await row.getByRole('link', { name: 'Remove' }).click()
    await expect(page.getByRole('group', { name: 'Remove Gus Lima?' })).toBeFocused()
    await page.getByRole('link', { name: 'Keep guest' }).click()
    await expect(row.locator('summary')).toBeFocused()
  })

  const opener = page.getByRole('link', { name: 'Add a guest' })
  const panel = page.getByRole('group', { name: 'Add a guest' })
  await test.step('the panel that adds a guest', async () => {
    await opener.click()
    await expect(panel).toBeFocused()
    await panel.getByRole('link', { name: 'Close' }).click()
    await expect(opener).toBeFocused()
  })

  await test.step('also if an error keeps it open after Back, where Close leads to the same address', async () => {
    await hydrated(page)
    await opener.click()
    await page.getByLabel('Name', { exact: true }).fill('Gus Guest')
    await panel.getByLabel('Email').fill('gus@example')
    await page.getByRole('button', { name: 'Add guest' }).click()
    await expect(panel.getByLabel('Email')).toHaveAttribute('aria-invalid', 'true')
    await page.goBack()
    await panel.getByRole('link', { name: 'Close' }).click()
    await expect(panel).toBeHidden()
    await expect(opener).toBeFocused()
  })

  await test.step('the text of a short post', async () => {
    await page.goto(`/organize/events/${id}/messages`)
    await openPageMenu(page)
    await page.getByRole('link', { name: 'Post it on Bluesky or Mastodon' }).click()
    await expect(page.locator('#short-post')).toBeFocused()
  })
})

test('a host checks guests in by QR code, and by name while the connection is lost', async ({ context, page }) => {
  await signInAs(page, 'organizer')
  const startsAt = new Date(Date.now() + 3_600_000)
  const { id } = await aMeeting(`Check-in ${newId().slice(0, 6)}`, {
    startsAt,
    endsAt: new Date(+startsAt + 3_600_000),
  })
  const names = ['Ana', 'Bo'].map((name) => `${name} ${newId().slice(0, 6)}`)
  for (const name of names) {
    const add = { action: 'add', name, email: freshAddress('door') }
    expect((await page.request.post(`/api/organize/events/${id}/guests`, { data: add })).status()).toBe(200)
  }
  const [ana = '', bo = ''] = names
  const door = `/api/organize/events/${id}/check-in`
  const { guests } = (await (await page.request.get(door)).json()) as { guests: { personId: string; name: string }[] }
  await page.goto(`/organize/events/${id}/door?guest=${guests.find(({ name }) => name === ana)?.personId}`)
  await expect(page.getByText('0 of 2 here')).toBeVisible()
  await page.getByRole('region', { name: 'Scanned guest' }).getByRole('button', { name: 'Check in' }).click()
  await expect(page.getByText('Checked in.')).toBeVisible()
  await expect(page.getByText('1 of 2 here')).toBeVisible()

  await context.setOffline(true)
  await page.getByRole('button', { name: `Check in ${bo}` }).click()
  await expect(page.getByText('2 of 2 here')).toBeVisible()
  await expect(page.getByText('1 check-in isn’t saved yet.')).toBeVisible()
  await context.setOffline(false)
  await expect(page.getByText('1 check-in isn’t saved yet.')).toBeHidden()
  const saved = (await (await page.request.get(door)).json()) as { guests: { came: boolean }[] }
  expect(saved.guests.map(({ came }) => came)).toEqual([true, true])

  await postponeMeeting(id)
  await page.reload()
  await expect(page.getByText(/This code is for another day: .*2099/)).toBeVisible()
  await expect(page.getByRole('button', { name: /Check in|Undo/ })).toHaveCount(0)
})

test('no button moves at the door, and a double tap checks in once', async ({ page }) => {
  await signInAs(page, 'organizer')
  await page.setViewportSize({ width: 390, height: 1100 })
  const { id } = await aMeeting(`Steady ${newId().slice(0, 6)}`)
  const addGuest = (name: string) =>
    page.request.post(`/api/organize/events/${id}/guests`, {
      data: { action: 'add', name, email: freshAddress('door') },
    })
  for (const name of ['Bo Alexander Featherstonehaugh', 'Cy', 'Di']) await addGuest(name)

  await page.clock.install()
  const isRunning = page.waitForResponse('**/check-in')
  await page.goto(`/organize/events/${id}/door`)
  await isRunning
  const lastButton = page.getByRole('button', { name: 'Check in Di' })
  const place = await lastButton.boundingBox()

  await page.route('**/check-in', (route) => route.fulfill({ contentType: 'text/html', body: 'Sign in to the Wi-Fi' }))
  // Two presses at once, of which the browser doesn't count the second as part of a double click.
  await page.getByRole('button', { name: 'Check in Bo' }).evaluate(async (button: HTMLElement) => {
    button.click()
    await Promise.resolve()
    button.click()
  })
  await expect(page.getByText('1 check-in isn’t saved yet.')).toBeVisible()
  expect(await lastButton.boundingBox()).toEqual(place)

  await addGuest('Al')
  await page.unroute('**/check-in')
  await page.clock.fastForward(5_000)
  await expect(page.getByText('1 in all')).toBeVisible({ timeout: 15_000 })
  await expect(page.getByText('1 of 4 here')).toBeVisible()
  expect(await lastButton.boundingBox()).toEqual(place)
})

test('a host adds someone who is here to a full event, without a connection, and keeps it when signed out', async ({
  context,
  page,
}) => {
  await signInAs(page, 'organizer')
  const at = (minutes: number) => new Date(Date.now() + minutes * 60_000).toISOString()
  const event = { title: `Walk-ins ${newId().slice(0, 6)}`, mode: 'in-person', place: 'Room 1', capacity: 1 }
  const times = { date: at(30).slice(0, 10), startTime: at(30).slice(11, 16), endTime: at(90).slice(11, 16) }
  const made = await page.request.post('/api/organize/events', { data: { ...event, ...times, timeZone: 'UTC' } })
  const { id } = (await made.json()) as { id: string }
  await page.request.post(`/api/organize/events/${id}/status`, { data: { action: 'publish' } })
  const guest = { action: 'add', name: 'Ana', email: freshAddress('ana') }
  await page.request.post(`/api/organize/events/${id}/guests`, { data: guest })

  await page.goto(`/organize/events/${id}/door`)
  await expect(page.getByText('0 of 1 here')).toBeVisible()
  await context.setOffline(true)
  await page.getByLabel('Find a guest').fill('Cy Walker')
  await expect(page.getByLabel('Name')).toHaveValue('Cy Walker')
  await page.getByRole('button', { name: 'Add and check in' }).click()
  await expect(page.getByText('1 of 2 here')).toBeVisible()
  await expect(page.getByText('1 check-in isn’t saved yet.')).toBeVisible()
  await page.getByLabel('Name').fill('D'.repeat(61))
  await page.getByRole('button', { name: 'Add and check in' }).click()
  await expect(page.getByLabel('Name')).toHaveAccessibleDescription('The name can have up to 60 characters.')
  await expect(page.getByLabel('Name')).toHaveValue('D'.repeat(61))
  await page.getByLabel('Name').fill('Di Typo')
  await page.getByLabel('Email').fill(freshAddress('di'))
  await page.getByRole('button', { name: 'Add and check in' }).click()
  await expect(page.getByText('2 of 3 here')).toBeVisible()
  await context.clearCookies()
  await context.setOffline(false)
  await expect(page.getByText('You’re signed out.')).toBeVisible()
  await expect(page.getByText('2 check-ins aren’t saved yet.')).toBeVisible()

  await signInAs(page, 'organizer')
  await page.goto(`/organize/events/${id}/door`)
  await expect(page.getByText('2 check-ins aren’t saved yet.')).toBeHidden()
  await expect(page.getByText('2 of 3 here')).toBeVisible()
  await page.getByRole('button', { name: 'Undo Di Typo' }).click()
  await expect(page.getByText('1 of 2 here')).toBeVisible()
  // The page shows it before the site has saved it.
  const here = async () => {
    const door = await page.request.get(`/api/organize/events/${id}/check-in`)
    const { guests } = (await door.json()) as { guests: { name: string; came: boolean }[] }
    return guests.filter(({ came }) => came).map(({ name }) => name)
  }
  await expect.poll(here).toEqual(['Cy Walker'])
})

test('the door counts a couple with one address, and a guest whose plus-one stayed home', async ({ page }) => {
  await signInAs(page, 'organizer')
  const startsAt = new Date(Date.now() + 3_600_000)
  const times = { startsAt, endsAt: new Date(+startsAt + 3_600_000) }
  const { id } = await aMeeting(`Couple ${newId().slice(0, 6)}`, { ...times, plusOnes: 2 })
  const email = freshAddress('fay')
  const addWalkIn = async (name: string) => {
    await page.getByLabel('Name', { exact: true }).fill(name)
    await page.getByLabel('Email').fill(email)
    await page.getByRole('button', { name: 'Add and check in' }).click()
  }

  await page.goto(`/organize/events/${id}/guests?open=add`)
  await page.getByLabel('Name', { exact: true }).fill('Fay Müller')
  await page.getByRole('group', { name: 'Add a guest' }).getByLabel('Email').fill(email)
  await page.getByLabel('Plus-ones').fill('2')
  await page.getByRole('button', { name: 'Add guest' }).click()
  await expect(page.getByText('brings 2 people')).toBeVisible()

  await page.goto(`/organize/events/${id}/door`)
  const row = page.getByRole('listitem').filter({ hasText: 'Fay Müller' })
  const place = await row.boundingBox()
  await page.getByRole('button', { name: 'Check in Fay Müller' }).click()
  await page.getByLabel('Plus-ones of Fay Müller').selectOption('1 plus-one stayed home')
  await expect(page.getByText('2 of 3 here')).toBeVisible()
  expect((await row.boundingBox())?.height).toBe(place?.height)

  await page.getByText('Add someone who’s here').click()
  await addWalkIn('Müller, Fay')
  await expect(page.getByText('Already checked in.')).toBeVisible()
  await expect(page.getByRole('button', { name: /Undo adding/ })).toBeHidden()

  await page.setViewportSize({ width: 390, height: 664 })
  await addWalkIn('Karl Müller')
  await expect(page.getByText(/left out the email address, which belongs to .?Fay Müller/)).toBeInViewport()
  await expect(page.getByText('3 of 4 here')).toBeVisible()
  await page.getByRole('button', { name: 'Undo adding Karl Müller' }).click()
  await expect(page.getByText('2 in all')).toBeVisible()

  await page.goto(`/organize/events/${id}/guests`)
  await expect(page.getByText('brings 2 people · 1 plus-one stayed home')).toBeVisible()
  await postponeMeeting(id)
})
