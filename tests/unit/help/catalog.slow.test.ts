import { beforeAll, expect, it } from 'vitest'
import { getHelpCatalog, type HelpCatalog } from '#lib/help/catalog'
import { listManualFiles } from '#lib/help/files'
import { synonymsBySection } from '#lib/help/terms'

let catalog: HelpCatalog
/** How often other work got a turn while the catalog was built. */
let turns = 0

beforeAll(async () => {
  const building = getHelpCatalog().then((built) => {
    catalog = built
  })
  for (; !catalog; turns++) await Promise.race([building, new Promise(setImmediate)])
}, 60_000)

const firstThree = (typed: string) =>
  catalog.search
    .find(typed)
    .slice(0, 3)
    .map(({ href }) => href.replace('/help/', ''))

it('reads the manual once, a page at a time', async () => {
  expect(await getHelpCatalog()).toBe(catalog)
  const pages = listManualFiles().filter((file) => file.endsWith('.md') && file !== 'README.md')
  expect(turns).toBeGreaterThanOrEqual(pages.length)
})

const organizersPages = () => catalog.organizersGroups.flatMap(({ pages }) => pages)

it('groups the organizers’ pages in the order of use', () => {
  expect(catalog.organizersGroups.map(({ heading, pages }) => [heading, pages[0]?.title])).toEqual([
    ['Getting started', 'Your community'],
    ['Each event', 'Events'],
    ['The archive', 'Library'],
    ['Administration', 'Offers'],
  ])
})

it('has synonyms only for sections that they find', () => {
  const isFound = ([section, synonyms]: [string, string]) => firstThree(synonyms).includes(section)

  expect(Object.entries(synonymsBySection).filter((entry) => !isFound(entry))).toEqual([])
})

it('takes the organizers’ tasks from the headings with steps', () => {
  const tasks = organizersPages().flatMap((page) => page.tasks.map(({ heading }) => heading))

  expect(tasks.slice(0, 3)).toEqual([
    'Start your community',
    'Change your logo, color and words',
    'Set the language and time zone',
  ])
  expect(tasks).toContain('Create an event')
  expect(tasks).toContain('Can I choose who comes?')
  expect(organizersPages().filter((page) => page.tasks.length === 0)).toEqual([])
  // A rule, a step of the tour, and an operator's task.
  for (const heading of ['Waitlist', 'Moderate', 'Upgrades']) expect(tasks).not.toContain(heading)
  expect(catalog.otherLists.map(({ heading }) => heading)).toEqual(['For operators', 'For developers'])
})

it.each([
  ['cancel an event', 'events#cancel-or-remove-an-event'],
  ['CANCELLED', 'events#cancel-or-remove-an-event'],
  ['waitlist', 'guests#seat-someone-from-the-waitlist'],
  ['waitlsit', 'guests#seat-someone-from-the-waitlist'],
  ['hand over', 'breaks-and-handovers#hand-over'],
  ['wrong name', 'guests#correct-a-name'],
  ['How do I fix a typo in the notes?', 'notes#correct-published-notes'],
  ['postpone', 'events#move-or-change-an-event'],
  ['delete an event', 'events#cancel-or-remove-an-event'],
  ['email those who came', 'emails#write-to-an-events-guests-afterward'],
  ['waiting list', 'guests#seat-someone-from-the-waitlist'],
  ['checkin', 'guests#check-in'],
  ['guest didn’t get the email', 'questions#a-guest-got-no-email'],
  ['email not received', 'questions#a-guest-got-no-email'],
  ['cancel my seat', 'questions#how-does-a-guest-change-or-cancel'],
  ['chath', 'notes#chatham-house-rule'],
  ['smtp', 'mail-providers#sending'],
  ['limit how many people can come', 'guests#limit-the-seats'],
  ['ask about dietary needs when signing up', 'guests#ask-guests-questions'],
  ['delete a rude topic', 'board#hide-or-remove-a-topic'],
  ['show the timer on a tv', 'board#the-big-screen'],
  ['newsletter', 'emails#write-to-subscribers'],
  ['admin', 'community#add-an-organizer'],
  ['timezone', 'community#set-the-language-and-time-zone'],
  ['deleted a card by accident', 'board#undo-a-mistake'],
  ['add a walk-in', 'guests#add-a-walk-in'],
  ['someone has no phone', 'board#run-the-hour-at-a-table'],
  ['send recap email', 'notes#publish-the-notes'],
  ['login email never came', 'questions#a-guest-got-no-email'],
  ['are votes anonymous', 'board#set-the-votes-and-minutes'],
  ['email everyone', 'emails#write-to-subscribers'],
  ['monthly meeting', 'events#start-a-series'],
  ['venue', 'events#move-or-change-an-event'],
  ['feedback', 'events#see-who-came'],
  ['add a member', 'community#add-a-member-or-subscriber'],
  ['reschedule', 'events#move-or-change-an-event'],
  ['zoom link', 'events#move-or-change-an-event'],
  ['banner', 'events#add-a-cover'],
  ['ban a spammer', 'community#block-someone'],
])('answers “%s” with %s', (typed, section) => expect(firstThree(typed)[0]).toBe(section))

it.each(['organizer', 'moderator', 'subscriber', 'reminder', 'capacity', 'announcement'])(
  'finds “%s” with any one letter left out',
  (word) => {
    const typos = [...word].map((_, at) => word.slice(0, at) + word.slice(at + 1))

    expect(firstThree(word)).not.toEqual([])
    expect(typos.filter((typo) => firstThree(typo).join() !== firstThree(word).join())).toEqual([])
  },
)

it.each([
  ['invitaion', 'invitation'],
  ['invtation', 'invitation'],
  ['add an orgnizer', 'add an organizer'],
  ['subscri', 'subscribers'],
])('gives “%s” the results of “%s”', (typed, meant) => {
  expect(firstThree(meant)).not.toEqual([])
  expect(catalog.search.find(typed)).toEqual(catalog.search.find(meant))
})

it('puts a task before the rule about it', () => expect(firstThree('waitlist')[1]).toBe('guests#waitlist'))

it('finds the same sections for “reply” and “replies”', () => {
  expect(catalog.search.find('reply').length).toBeGreaterThan(3)
  expect(catalog.search.find('reply')).toEqual(catalog.search.find('replies'))
})

it('puts developers’ pages after every organizers’ result, however well they match', () => {
  const pages = catalog.search.find('glossary venue').map(({ href }) => href.replace(/^\/help\/|#.*/g, ''))

  expect(pages).toContain('glossary')
  expect(pages.indexOf('glossary')).toBeGreaterThan(pages.lastIndexOf('events'))
  expect(pages[0]).toBe('events')
  expect(
    catalog.search
      .find('api event')
      .slice(-3)
      .map(({ href }) => href),
  ).toContainEqual(expect.stringMatching(/^\/help\/api/))
})

it('gives a section’s page, and an excerpt from the sentence with the word', () => {
  expect(catalog.search.find('breakout')[0]).toEqual({
    href: '/help/board#split-the-room',
    heading: 'Split the room',
    pageTitle: 'The board',
    excerpt: expect.stringMatching(/^Count people online as a table, .{100,135}…$/),
  })
})

it.each(['', 'the', '"*[', 'qqqqqq', '茶'])('finds nothing for “%s”', (typed) =>
  expect(catalog.search.find(typed)).toEqual([]),
)
