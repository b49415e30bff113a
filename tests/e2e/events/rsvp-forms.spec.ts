import { expect, type Page } from '@playwright/test'
import { openWithoutScriptsYet, test } from '#tests/e2e/support/browser'
import { findings, phone } from '#tests/e2e/support/screen'
import {
  awaitConfirmCode,
  awaitConfirmLink,
  awaitSeatMail,
  confirmSeat,
  expectSeatSaved,
  saveSeat,
  saveSeatButton,
} from '#tests/support/browser/guest'
import { sidewaysFindings } from '#tests/support/browser/looks'
import { inMinutes } from '#tests/support/community/meeting'
import { aMeeting, postponeMeeting, query } from '#tests/support/database/dump'
import { aGuest } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'
import { awaitMail, freshAddress, linkTo } from '#tests/support/sites/site'

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false })

  test('a guest saves a seat with the form and the code, and gives it up after a question', async ({
    page,
    request,
  }) => {
    const [event, email] = [await aMeeting('A seat without scripts'), freshAddress('grace')]
    const enterCode = async (digits: string) => {
      await page.getByLabel('Code', { exact: true }).fill(digits)
      await saveSeatButton(page).click()
    }
    await page.goto(`/events/${event.slug}`)
    await page.getByLabel('Your name').fill('Grace')
    await page.getByLabel('Email').fill(email)
    await saveSeatButton(page).click()
    await expect(page.getByText('Check your email.')).toBeVisible()

    await page.goto(`/events/${event.slug}`)
    await expect(page.getByLabel('Code', { exact: true })).toBeFocused()
    const code = await awaitConfirmCode(request, email)
    await enterCode(code === '000000' ? '000001' : '000000')
    await expect(page.getByText('That’s not the right code. 4 tries left.')).toBeInViewport()
    await enterCode(code)
    await expectSeatSaved(page)

    await page.getByRole('button', { name: 'I can’t make it' }).click()
    await page.getByRole('button', { name: 'Give up my seat' }).click()
    await expect(page.getByText('You canceled your RSVP.')).toBeVisible()
  })

  test('Confirm offers to remember “Show my name” only once that is checked', async ({ page, request }) => {
    const [event, email] = [await aMeeting('A name to show'), freshAddress('noor')]
    const remember = page.getByLabel('Show it at future events too')
    await post(request, `/api/events/${event.slug}/rsvps`, { name: 'Noor', email })
    await page.goto(await awaitConfirmLink(request, email))
    await expect(remember).toBeHidden()

    await page.getByLabel('Show my name').check()

    await expect(remember).toBeVisible()
  })

  test('the email about a saved seat fits a narrow phone', async ({ page, request }) => {
    const email = freshAddress('grace')
    await saveSeat(request, (await aMeeting('A seat by mail')).slug, email)

    await page.setViewportSize({ width: 360, height: 640 })
    await page.setContent((await awaitSeatMail(request, email)).html)

    expect(await sidewaysFindings(page)).toEqual([])
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: phone, hasTouch: true, isMobile: true, timezoneId: 'Asia/Tokyo' })

  async function readConductAndReturn(page: Page): Promise<void> {
    await page.locator('a[href="/conduct"]').first().tap()
    await expect(page).toHaveURL('/conduct')
    await page.goBack()
  }

  async function sendForm(page: Page, slug: string, name: string, email: string): Promise<void> {
    await page.goto(`/events/${slug}#rsvp`)
    await page.getByLabel('Your name').fill(name)
    await page.getByLabel('Email', { exact: true }).fill(email)
    await saveSeatButton(page).tap()
    await expect(page.getByLabel('Code', { exact: true })).toBeFocused()
  }

  test('a guest gets a seat with one button and the code, and loses nothing on the way', async ({ page, request }) => {
    const [typo, email] = [freshAddress('garce'), freshAddress('grace')]
    const seats = { mode: 'hybrid', place: 'Back room', separateSeats: true, capacity: 8, plusOnes: 1 }
    const event = await aMeeting('One button and a code', { ...seats, questions: 'Lunch? Yes | No' })
    const card = page.locator('#rsvp')
    const code = card.getByLabel('Code', { exact: true })
    const formValues = () =>
      card
        .locator('form')
        .first()
        .evaluate((form: HTMLFormElement) => [...new FormData(form)])

    await page.goto(`/events/${event.slug}`)
    await card.getByLabel('Your name').fill('Grace')
    await card.getByLabel('Email', { exact: true }).fill(typo)
    await card.getByLabel('In person').check()
    await card.getByLabel('Online').check()
    await card.getByLabel('Who’s coming?').selectOption('1')
    await card.getByLabel('Lunch?').selectOption('No')
    await card.getByLabel('What should we talk about?').fill('Node.js vs. <Deno>…')
    await card.getByLabel('Invite me to future events too').check()
    const typed = await formValues()

    await readConductAndReturn(page)
    await expect.poll(formValues).toEqual(typed)

    await saveSeatButton(card).tap()
    await card.getByText(`No email at ${typo}?`).tap()
    await card.getByRole('link', { name: 'Check the address and try again' }).tap()
    await expect(code).toBeHidden()
    expect(await formValues()).toEqual(typed)
    await expect(card.getByRole('alert')).toHaveCount(0)

    await card.getByLabel('Email', { exact: true }).fill(email)
    await readConductAndReturn(page)
    await expect(card.getByLabel('Email', { exact: true })).toHaveValue(email)
    await saveSeatButton(card).tap()
    await expect(code).toBeFocused()

    await page.getByRole('link', { name: 'Propose a topic' }).first().tap()
    await page.getByRole('link', { name: 'Save a seat' }).first().tap()
    await expect(code).toBeFocused()
    for (const part of [card.getByText('Check your email.'), code]) await expect(part).toBeInViewport({ ratio: 1 })
    expect(await findings(page)).toEqual([])

    await page.getByRole('link', { name: 'Propose a topic' }).first().tap()
    await page.locator(`a[href="/events/${event.slug}"]`).filter({ visible: true }).first().tap()
    await expect(code).toBeInViewport({ ratio: 1 })

    await card.getByLabel('Show my name').check()
    await code.fill(await awaitConfirmCode(request, email))
    await expect(page.getByRole('status').filter({ hasText: /seat is saved/ })).toBeInViewport()
    await expect(page.getByText('You have 2 seats: yours, and one for your guest.')).toBeInViewport()
    await expect(page.getByText('Node.js vs. <Deno>…')).toBeInViewport()

    const saved = 'SELECT mode, "plusOnes", named, "timeZone" FROM "Rsvp" WHERE "eventId" = $1'
    expect(await query(saved, event.id)).toEqual([{ mode: 'online', plusOnes: 1, named: true, timeZone: 'Asia/Tokyo' }])
  })

  test('at a full event, the code leads to Confirm, which keeps the name checked', async ({ page, request }) => {
    const email = freshAddress('grace')
    const event = await aMeeting('Full before the code', { capacity: 1 })
    await sendForm(page, event.slug, 'Grace', email)
    await saveSeat(request, event.slug, freshAddress('bo'))

    await page.getByLabel('Show my name').check()
    await page.getByLabel('Code', { exact: true }).fill(await awaitConfirmCode(request, email))
    await expect(page.getByRole('button', { name: 'Join the waitlist' })).toBeInViewport({ ratio: 1 })
    await expect(page.getByLabel('Show my name')).toBeChecked()

    await page.getByText('Change details').tap()
    await page.getByLabel('Your name').fill('Grace H.')
    await page.getByLabel('Show my name').uncheck()
    await readConductAndReturn(page)
    await expect(page.getByRole('textbox', { name: 'Your name' })).toHaveValue('Grace H.')
    await expect(page.getByLabel('Show my name')).not.toBeChecked()

    await page.goto(`/events/${event.slug}`)
    await expect(page.getByLabel('Email', { exact: true })).toBeVisible()
  })

  test('a guest who confirms before the scripts arrive still gets their own time zone', async ({ page, request }) => {
    const [event, email] = [await aMeeting('Far away'), freshAddress('lena')]
    await post(request, `/api/events/${event.slug}/rsvps`, { name: 'Lena', email })

    await openWithoutScriptsYet(page, await awaitConfirmLink(request, email))
    await confirmSeat(page)

    await expectSeatSaved(page)
    expect(await query('SELECT "timeZone" FROM "Rsvp" WHERE "eventId" = $1', event.id)).toEqual([
      { timeZone: 'Asia/Tokyo' },
    ])
  })

  test('a signed-out host has their topic, the way to post it and Confirm on the first screen', async ({
    page,
    request,
  }) => {
    const [event, email] = [await aMeeting('A host’s topic'), freshAddress('grace')]
    await query(
      `WITH host AS (INSERT INTO "Person" ("id", "email", "name") VALUES (gen_random_uuid(), $2, 'Grace') RETURNING "id")
       INSERT INTO "EventRole" ("eventId", "personId", "role", "accepted") SELECT $1, "id", 'host', true FROM host`,
      event.id,
      email,
    )
    await post(request, `/api/events/${event.slug}/rsvps`, { name: 'Grace', email, topic: 'Is a lease a lock?' })
    await page.goto(await awaitConfirmLink(request, email))

    const ways = [page.getByRole('link', { name: 'Sign in to post it' }), page.getByRole('button', { name: 'Confirm' })]
    for (const part of [page.getByLabel('Your topic isn’t posted yet'), ...ways])
      await expect(part).toBeInViewport({ ratio: 1 })
    expect(await findings(page)).toEqual([])
  })

  test('a second event still takes its code once the first has signed the guest in', async ({ page, request }) => {
    const email = freshAddress('grace')
    const [first, second] = [await aMeeting('The weekly one'), await aMeeting('The monthly one')]
    const enterCode = (digits: string) => page.getByLabel('Code', { exact: true }).fill(digits)
    await sendForm(page, second.slug, 'Gracie', email)
    const codeOfSecond = await awaitConfirmCode(request, email)
    await sendForm(page, first.slug, 'Grace', email)
    await awaitMail(request, email, /Confirm your RSVP: The weekly one/)
    await enterCode(await awaitConfirmCode(request, email))
    await expectSeatSaved(page)

    await page.goto(`/events/${second.slug}`)
    await enterCode(codeOfSecond)
    for (const control of [page.getByLabel('Change my name to Gracie'), page.getByRole('button', { name: 'Confirm' })])
      await expect(control).toBeInViewport({ ratio: 1 })
  })

  test('a guest who waits for the room gets from the board to the call, without a sign-in', async ({
    page,
    request,
  }) => {
    const seats = { mode: 'hybrid', place: 'Back room', separateSeats: true, capacity: 1 }
    const event = await aMeeting('A full room', { ...inMinutes(0), ...seats, joinUrl: 'https://example.org/room' })
    const email = freshAddress('bo')
    const joinOnline = page.getByRole('button', { name: 'Join online instead' })
    await aGuest(event, 'Ana', { mode: 'in-person' })
    await saveSeat(request, event.slug, email)

    await page.goto(linkTo(await awaitMail(request, email, /on the waitlist/), '/seat/'))
    await page.getByRole('link', { name: 'Get the link to the call' }).click()
    const emailMe = page.getByRole('button', { name: 'Email me my link' })
    await expect(emailMe).toBeInViewport({ ratio: 1 })
    expect(await page.content()).not.toContain('/rsvp/')
    await emailMe.click()

    await page.goto(linkTo(await awaitMail(request, email, /^Your RSVP/), '/rsvp/'))
    await expect(joinOnline).toBeInViewport({ ratio: 1 })
    await expect(joinOnline).toHaveAccessibleDescription('You keep your place on the waitlist.')
    await joinOnline.click()
    await expect(page.getByRole('button', { name: /^Join( as .*)?$/ })).toBeInViewport()
    await expect(page.getByText('you’re #1 on the waitlist to join in person')).toBeVisible()

    // A live event would lead the home page of other tests.
    await postponeMeeting(event.id)
  })
})
