import { expect } from '@playwright/test'
import { newId } from '#lib/ids'
import { test } from '#tests/e2e/support/browser'
import { awaitMail, freshAddress, linkTo, signInAs } from '#tests/support/sites/site'

for (const scripts of [true, false]) {
  test.describe(scripts ? 'with JavaScript' : 'without JavaScript', () => {
    test.use({ javaScriptEnabled: scripts })

    test('someone asks for a talk, another can explain it, and an organizer writes to both', async ({
      page,
      request,
    }) => {
      const word = `Zab${newId().slice(0, 6)}`
      const [learner, speaker] = [freshAddress('learner'), freshAddress('speaker')]
      const confirm = async (email: string) => {
        await page.goto(linkTo(await awaitMail(request, email, /^Confirm your/), '/offer/'))
        await page.getByRole('button', { name: 'Confirm and send' }).click()
        await expect(page.getByText('The organizers have it.')).toBeVisible()
      }
      await page.goto('/get-involved/speaker')
      await page.getByRole('link', { name: 'I want to learn' }).click()
      await page.getByLabel('What would you like to learn?').fill(`${word} for beginners`)
      await page.getByLabel('What would you like to know about it?').fill('How it starts.')
      // Spaces pass the browser's validation but not the site's.
      await page.getByLabel('Your name').fill('   ')
      await page.getByLabel('Email').fill(learner)
      await page.getByRole('button', { name: 'Ask for a talk' }).click()
      await expect(page.getByRole('main').getByRole('alert')).toContainText('Your name is missing')
      await page.getByLabel('Your name').fill('Leo Learner')
      await page.getByRole('button', { name: 'Ask for a talk' }).click()
      await expect(page.getByText('Check your email.')).toBeVisible()
      await confirm(learner)

      await signInAs(page, 'organizer')
      await page.goto('/organize/offers?kind=learn')
      await page.getByRole('row').filter({ hasText: word }).getByRole('link').click()
      await page.getByLabel('Topic').fill(`${word}, from scratch`)
      await page.getByRole('button', { name: 'Publish topic' }).click()
      await expect(page.getByText('Published. Everyone can read it now.')).toBeVisible()
      const offer = page.url().split('?')[0] ?? ''

      await page.context().clearCookies()
      await page.goto('/get-involved')
      await expect(page.getByText('Leo Learner')).toHaveCount(0)
      await page.getByRole('link', { name: new RegExp(`I can explain this.*${word}`) }).click()
      await expect(page.getByLabel('What’s it about?')).toHaveValue(`${word}, from scratch`)
      await page.getByLabel('What should people take away?').fill('The first steps.')
      await page.getByLabel('Your name').fill('Eva Explainer')
      await page.getByLabel('Email').fill(speaker)
      await page.getByRole('button', { name: 'Offer to speak' }).click()
      await confirm(speaker)

      await signInAs(page, 'organizer')
      await page.goto(offer)
      await page.getByRole('button', { name: /^Write to both/ }).click()
      await expect(page.getByText('We’re emailing both.')).toBeVisible()
      const toLearner = await awaitMail(request, learner, /Answer to your request for a talk/)
      const toSpeaker = await awaitMail(request, speaker, /Answer to your offer to speak/)
      expect(toLearner.text).toContain(`${word}, from scratch`)
      expect(`${toLearner.text} ${toSpeaker.text}`).not.toMatch(new RegExp(`Leo|Eva|${learner}|${speaker}`))

      await page.getByLabel('New note').fill('She has slides.')
      await page.getByRole('button', { name: 'Add note' }).click()
      await expect(page.getByText('She has slides.')).toBeVisible()
      await page.getByRole('button', { name: 'Planned' }).click()
      await expect(page.getByText('Moved to Planned.')).toBeVisible()
      await page.goto('/organize/offers?state=planned')
      await page.getByRole('button', { name: 'Move to Done: Leo Learner' }).first().click()
      await expect(page.getByText('Moved to Done.')).toBeVisible()
    })
  })
}
