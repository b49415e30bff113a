import { expect, it } from 'vitest'
import { newId } from '#lib/ids'
import { paths } from '#lib/paths'
import { hrefOf } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { awaitSeatMail, guestWords } from '#tests/support/browser/guest'
import { aMeeting } from '#tests/support/database/dump'
import { post } from '#tests/support/sites/requests'
import { awaitMail, freshAddress, linkTo } from '#tests/support/sites/site'

// The import's own form needs scripts. These are the pages before and after it.

it('leads to the import from the menus of subscribers and of guests', async () => {
  const [page, { id }] = [await aPlainPage('organizer'), await aMeeting('An import')]

  await page.goto(paths.organizeSubscribers())
  expect(hrefOf(page, 'Import subscribers')).toBe(paths.organizeImport())

  await page.goto(paths.organizeGuests(id))
  expect(hrefOf(page, 'Import guests')).toBe(paths.organizeImport(id))
})

it('gives a seat to an imported guest who was asked, and confirms', async () => {
  const [{ request }, page, email] = [await aPlainPage('organizer'), await aPlainPage(), freshAddress('asked')]
  const { id: eventId } = await aMeeting('Asked first')
  const list = { text: `Ana Lima <${email}>`, source: 'Our form', message: 'We moved.' }
  await post(request, paths.api.import(), { ...list, eventId, consent: 'ask' })

  await page.goto(linkTo(await awaitMail(request, email, /You’re invited/), '/rsvp/'))
  await page.press(guestWords.confirm)

  expect(page.text()).toContain(guestWords.seatSaved)
  await awaitSeatMail(request, email)
})

it('approves an imported folder of bookmarks at once', async () => {
  const [page, word] = [await aPlainPage('organizer'), `tea${newId().slice(0, 6)}`]
  const links = [1, 2].map((at) => `<DT><A HREF="https://example.org/${word}/${at}">Cups ${word} ${at}</A>`)
  const bookmarks = `<!DOCTYPE NETSCAPE-Bookmark-file-1><DL><DT><H3>${word}</H3><DL>${links.join('')}</DL></DL>`
  await post(page.request, paths.api.import(), { file: btoa(bookmarks), fileName: 'bookmarks.html' })

  await page.goto(paths.organizeSuggestions())
  await page.follow(word)
  expect(page.findAll('h1, h2', word)).toHaveLength(1)
  await page.confirm('Approve 2 links')

  expect(page.text()).toContain('The links are in the library now.')
})
