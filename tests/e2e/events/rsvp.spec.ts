import { expect, type Page } from '@playwright/test'
import ICAL from 'ical.js'
import { test } from '#tests/e2e/support/browser'
import {
  awaitConfirmCode,
  awaitConfirmLink,
  awaitConfirmMail,
  awaitSeatMail,
  confirmSeat,
  expectSeatSaved,
  saveSeat,
  saveSeatButton,
} from '#tests/support/browser/guest'
import { axeFindings, sidewaysFindings } from '#tests/support/browser/looks'
import { aMeeting, siteDatabase } from '#tests/support/database/dump'
import { rowsOf } from '#tests/support/database/rows'
import { awaitMail, freshAddress, linkTo, readEvent } from '#tests/support/sites/site'

for (const scripts of [true, false]) {
  test.describe(scripts ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled: scripts })

    test('a visitor saves a seat by mail, changes it, cancels and undoes', async ({ page, request }) => {
      const email = freshAddress('grace')
      const topic = scripts ? 'Is a lease a lock?' : 'Is a lock a lease?'
      const event = await aMeeting('A seat by mail')
      await page.goto(`/events/${event.slug}`)
      await page.getByLabel('Your name').fill('Grace')
      await page.getByLabel('Email').fill(email)
      await page.getByLabel('What should we talk about?').fill(topic)
      await saveSeatButton(page).click()
      await expect(page.getByText('Check your email.')).toBeVisible()
      await expect(page).toHaveTitle(/^Check your email · A seat by mail/)
      expect((await readEvent(request, event.slug)).going).toBe(0)

      const first = await awaitConfirmMail(request, email)
      expect(first.attachments).toEqual([])
      expect(first.text).not.toContain('Grace')

      expect((await page.reload())?.headers()['cache-control']).toContain('no-store')
      expect(await (await request.get(page.url())).text(), 'in another browser').not.toContain('one-time-code')
      await page.goto(`/events/${event.slug}`)
      await expect(page.getByLabel('Code', { exact: true })).toBeFocused()
      expect(await (await request.get(page.url())).text(), 'for others').not.toContain('one-time-code')

      const code = await awaitConfirmCode(request, email)
      const enter = async (digits: string) => {
        await page.getByLabel('Code', { exact: true }).fill(digits)
        if (!scripts) await saveSeatButton(page).click()
      }
      await enter(code === '000000' ? '000001' : '000000')
      await expect(page.getByText('That’s not the right code. 4 tries left.')).toBeInViewport()
      if (scripts) await expect(page.getByLabel('Code', { exact: true })).toBeFocused()
      await enter(code)
      await expect(page).toHaveURL(`${decodeURI(linkTo(first, '/rsvp/'))}?done=confirm`)
      await expectSeatSaved(page)
      await expect(page).toHaveTitle(/^Your seat is saved · Your RSVP/)
      await expect(page.locator('.sticky-note')).toContainText(topic)
      expect(await (await request.get(page.url())).text(), 'in another browser').not.toContain(topic)

      await page.goto('/local/mail')
      await page
        .getByRole('list', { name: 'Emails' })
        .getByRole('link', { name: email })
        .filter({ hasText: 'Confirm your RSVP' })
        .click()
      await page.frameLocator('iframe').getByRole('link', { name: 'Review and confirm' }).click()
      await expect(page).toHaveURL(linkTo(first, '/rsvp/'))
      await expectSeatSaved(page)

      const invitation = await awaitSeatMail(request, email)
      const phone = await page.context().newPage()
      await phone.setViewportSize({ width: 360, height: 640 })
      await phone.setContent(invitation.html)
      expect(await sidewaysFindings(phone)).toEqual([])
      await phone.close()
      const calendar = new ICAL.Component(ICAL.parse(invitation.attachments[0]?.content ?? ''))
      const entry = calendar.getFirstSubcomponent('vevent')
      expect(calendar.getFirstPropertyValue('method')).toBe('REQUEST')
      expect(entry?.getFirstPropertyValue('uid')).toBe(`${event.id}@127.0.0.1`)
      expect(entry?.getAllProperties('attendee')).toHaveLength(1)

      await page.goto(`/events/${event.slug}`)
      await expect(page.getByText(topic)).toBeVisible()
      await expectSeatSaved(page)

      await page.goto(linkTo(invitation, '/rsvp/'))
      await page.getByText('Change my RSVP').click()
      await page.getByRole('link', { name: 'Change name or add a topic' }).click()
      await page.getByLabel('Your name').fill('Grace H.')
      await page.getByRole('button', { name: 'Save' }).click()
      await expect(page.getByText('Your change is saved.')).toBeVisible()

      await page.getByRole('button', { name: 'I can’t make it' }).click()
      await page.getByRole('button', { name: 'Give up my seat' }).click()
      await expect(page.getByText('You canceled your RSVP.')).toBeVisible()
      const cancelled = await awaitMail(request, email, /RSVP canceled/)
      expect(cancelled.attachments[0]?.content).toContain('METHOD:CANCEL')
      await page.getByRole('button', { name: 'Undo' }).click()
      await expect(page.getByText('You have your seat back.')).toBeVisible()
    })

    test('a second person with the same address comes as a guest, or gets their own link', async ({
      page,
      request,
    }) => {
      const [email, own] = [freshAddress('ana'), freshAddress('cy')]
      const event = await aMeeting('One address', { plusOnes: 1 })
      const opened: string[] = []
      const openLink = async (name: string) => {
        await request.post(`/api/events/${event.slug}/rsvps`, { data: { name, email } })
        const newest = () => awaitConfirmLink(request, email)
        await expect.poll(async () => opened.includes(await newest())).toBe(false)
        opened.push(await newest())
        await page.goto(await newest())
      }
      await openLink('Ana')
      await confirmSeat(page)
      await expectSeatSaved(page)

      await openLink('Bruno')
      await expect(page.getByText('This email address already has a seat.')).toBeVisible()
      await page.getByRole('button', { name: 'Add a guest to my RSVP' }).click()
      await expect(page.getByLabel('Who’s coming?')).toHaveValue('1')
      await expect(page.getByText('Ana', { exact: true }).last()).toBeVisible()

      await openLink('Cy')
      await expect(page.getByRole('button', { name: 'Add a guest to my RSVP' })).toBeHidden()
      await page.getByLabel('Their email address').fill(own)
      await page.getByRole('button', { name: 'Email them a link' }).click()
      await expect(page.getByText('We’ve emailed them a link.')).toBeVisible()
      await page.goto(await awaitConfirmLink(request, own))
      await confirmSeat(page)
      await expectSeatSaved(page)
      expect((await readEvent(request, event.slug)).going).toBe(3)
    })

    test('a refused form returns with its values and the reason', async ({ page }) => {
      const event = await aMeeting('A refused form')
      await page.goto(`/events/${event.slug}`)
      const form = page.locator('form', { has: page.getByLabel('Your name') })
      await form.evaluate((element: HTMLFormElement) => element.setAttribute('novalidate', ''))
      await page.getByLabel('Your name').fill('Grace')
      await page.getByLabel('Email').fill('not-an-address')
      await saveSeatButton(page).click()
      await expect(page).toHaveURL(/draft=/)
      await expect(page.getByLabel('Your name')).toHaveValue('Grace')
      await expect(page.getByLabel('Email')).toHaveValue('not-an-address')
      await expect(page.getByLabel('Email')).toHaveAttribute('aria-invalid', 'true')
    })
  })
}

test('an unknown URL answers 404 with a page', async ({ page, request }) => {
  for (const address of ['/nowhere', '/events/no-such-event', '/notes/no-such-notes', '/resources?kind=spoon']) {
    expect(await (await request.get(address)).text(), 'without JavaScript').toContain('<h1')
    const answer = await page.goto(address)
    expect(answer?.status(), address).toBe(404)
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  }
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, timezoneId: 'Asia/Tokyo' })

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
    expect([...(await axeFindings(page)), ...(await sidewaysFindings(page))]).toEqual([])

    await page.getByRole('link', { name: 'Propose a topic' }).first().tap()
    await page.locator(`a[href="/events/${event.slug}"]`).filter({ visible: true }).first().tap()
    await expect(code).toBeInViewport({ ratio: 1 })

    await card.getByLabel('Show my name').check()
    await code.fill(await awaitConfirmCode(request, email))
    await expect(page.getByRole('status').filter({ hasText: /seat is saved/ })).toBeInViewport()
    await expect(page.getByText('You have 2 seats: yours, and one for your guest.')).toBeInViewport()
    await expect(page.getByText('Node.js vs. <Deno>…')).toBeInViewport()

    const saved = 'SELECT mode, "plusOnes", named, "timeZone" FROM "Rsvp" WHERE "eventId" = $1'
    expect(await rowsOf(await siteDatabase(), saved, [event.id])).toEqual([
      { mode: 'online', plusOnes: 1, named: true, timeZone: 'Asia/Tokyo' },
    ])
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
})
