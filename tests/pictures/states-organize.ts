import type { Client } from 'pg'
import { paths } from '#lib/paths'
import type { Looker } from '#tests/support/sites/pages'
import { ahead, aMeeting, aPerson, aSeat, long } from './scenes.ts'
import { refuse, type State, visit } from './state.ts'

const organizer: Looker[] = ['organizer']

/** The organizers' pages with open tasks. */
export async function organizeStates(db: Client, known: { offerId: string; mailId: string }): Promise<State[]> {
  const { offerId, mailId } = known
  const draft = await aMeeting(db, 'Distributed Systems Chat #47', { ...ahead(), status: 'draft' })
  const coming = await aMeeting(db, 'Distributed Systems Chat #53', { ...ahead(), capacity: 20 })
  const person = await aPerson(db, `${long.hebrew} ${long.solid.slice(0, 40)}`)
  await aSeat(db, coming.id, person)
  let tried = ''
  const rooms = {
    reports: paths.organizeReports(),
    offers: paths.organizeOffers(),
    'offers-talking': paths.organizeOffers({ state: 'talking' }),
    'offers-rooms': paths.organizeOffers({ kind: 'host' }),
    offer: paths.organizeOffer(offerId),
    mail: paths.organizeMail(),
    'mail-status': paths.organizeMailStatus(mailId),
    people: paths.organizePeople(),
    'people-none': paths.organizePeople({ q: 'nobody of that name' }),
    person: paths.organizePerson(person),
    draft: paths.organizeEvent(draft.id),
    cancel: paths.organizeCancel(coming.id),
    audit: paths.organizeAudit(),
  }
  return [
    {
      name: 'organize-test-mail',
      by: organizer,
      go: async (page) => {
        await visit(page, tried || paths.organizeMail())
        if (!tried) await page.getByRole('button', { name: 'Send a test email' }).click()
        await page.getByText('The mail server accepted it.').waitFor()
        tried = page.url()
      },
    },
    {
      name: 'organize-entry',
      by: organizer,
      go: async (page) => {
        await visit(page, paths.organizeLibrary())
        await page.locator('a[href*="/library/entries/"]:not([href$="/new"])').first().click()
        await page.locator('textarea').first().waitFor()
      },
    },
    {
      name: 'organize-question',
      by: organizer,
      go: async (page) => {
        await visit(page, paths.settings())
        await page.getByText('Your devices').click()
        await page.getByRole('button', { name: 'Sign out of all devices' }).click()
        await page.getByRole('alertdialog').waitFor()
      },
    },
    { name: 'refused-cancel', by: organizer, go: (page) => refuse(page, paths.organizeCancel(coming.id)) },
    { name: 'refused-site', by: organizer, go: (page) => refuse(page, paths.organizeSettings(), { Name: '' }) },
    { name: 'event-draft', by: organizer, go: (page) => page.goto(paths.event(draft.slug)) },
    ...Object.entries(rooms).map(([name, address]) => ({
      name: `organize-${name}`,
      by: organizer,
      go: (page: Parameters<State['go']>[0]) => visit(page, address),
    })),
  ]
}
