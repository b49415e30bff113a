import { expect, it } from 'vitest'
import { calendarOf, readFiles } from '#tests/support/text/imports'

const table =
  '| Group | Meeting ID | Passcode |\n| - | - | - |\n| Readers | 811 2233 4455 | kettle |\n| Writers | 822 3344 5566 | zq7 |\n'
const html =
  '<table><tr><th>Group</th><th>Passcode</th></tr><tr><td>Readers</td><td>kettle</td></tr><tr><td>Writers</td><td>teapot</td></tr></table>'
const links = ['a', 'b', 'c'].map((name) => `| [Readers ${name}](https://example.org/${name}) | kettle |\n`).join('')

it.each([
  ['notes', 'notes-2025-03-04.md', `# Notes, 4 March 2025\n\n## Queues\n\nWe compared three.\n\n## Calls\n\n${table}`],
  ['a page', 'calls.md', `# Our calls\n\nTwo groups meet.\n\n${table}`],
  [
    'a page with a plural below an empty header',
    'calls.md',
    '# Our calls\n\n| | |\n| - | - |\n| Group | Passcodes |\n| Readers | kettle |\n',
  ],
  [
    'a text with tabs',
    'calls.txt',
    'Our calls\r\n\r\nTwo groups meet.\r\nGroup\tPasscode\r\nReaders\tkettle\r\nWriters\tteapot\r\n',
  ],
  ['an HTML page', 'calls.html', `<h1>Our calls</h1><p>Two groups meet.</p>${html}`],
  ['a list of links', 'links.md', `# Links\n\n| Link | Passcode |\n| - | - |\n${links}`],
  [
    'a meeting in a README',
    'README.md',
    `# Owl Club\n\nWe meet.\n\n## Meetups\n\n### 4 March 2025: Queues\n\n${table}`,
  ],
  [
    'a calendar',
    'club.ics',
    calendarOf(['UID:1', 'DTSTART:20250304T180000Z', 'SUMMARY:Queues', `DESCRIPTION:${table.replaceAll('\n', '\\n')}`]),
  ],
  [
    'a CSV file of links',
    'readers.csv',
    'URL,Meeting ID\nhttps://example.org/Readers,Kettle one\nhttps://example.org/b,Teapot two\n',
  ],
])('leaves a column of passcodes out of %s', async (_, name, text) => {
  const { all } = await readFiles({ [name]: text })
  const imported = JSON.stringify((['event', 'entry', 'resource', 'text'] as const).map(all))

  expect(imported).toContain('Readers')
  expect(imported).not.toMatch(/kettle|teapot|zq7|811 2233/i)
})
