import { expect, it } from 'vitest'
import { aPlainPage } from '#tests/site/support/plain-page'
import { guestWords } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'

it('saves a signed-in member’s seat with one press, gives it back, and undoes that', async () => {
  const { slug } = await aMeeting('One click')
  const page = await aPlainPage('member')
  await page.goto(`/events/${slug}`)

  for (const button of [guestWords.saveSeat, 'Undo']) {
    await page.press(button)
    expect(page.text()).toContain(guestWords.seatSaved)

    await page.confirm('I can’t make it')
    expect(page.text()).toContain('Undo to get your seat back.')
  }
})
