import { describe, expect, it } from 'vitest'
import { calendarOf, type Files, readFiles } from '#tests/support/text/imports'

const call = 'https://meet.example.org'
const entry = (...lines: string[]) => ({
  'a.ics': calendarOf(['UID:a', 'SUMMARY:Tea', 'DTSTART:20240302T180000Z', 'DURATION:PT1H', ...lines]),
})
const withStreet = 'DESCRIPTION:Address:\\nMain Street 5\\nBerlin'

async function statusesOf(files: Files, options = {}) {
  return (await readFiles(files, options)).all('event').map(({ status }) => status)
}

describe('an event whose place is only a web address', () => {
  it('becomes a draft, and the report says why', async () => {
    const { all, said } = await readFiles(entry(`LOCATION:${call}`, `DESCRIPTION:Every month.\\n\\n${call}`))

    expect(all('event')).toMatchObject([{ status: 'draft' }])
    expect(said).toEqual([expect.stringContaining(`Its place is only the web address “${call}”`)])
  })

  it.each([
    [`LOCATION:<${call}/>`],
    [`LOCATION:(${call}).`],
    [`LOCATION:${call}/events/tea`],
    ['LOCATION:https://tea.example.org/room.html'],
    [`LOCATION:Online: ${call}`],
    ['LOCATION:meet.example.org'],
    ['LOCATION:MEET.EXAMPLE.ORG'],
    ['LOCATION:www.example.org/tea'],
    ['LOCATION:tee.bücher.example'],
    ['LOCATION:mumble://talk.example.org'],
    ['LOCATION:https://luma.com/event/evt-1'],
    [`LOCATION:https://zoom.us/j/1\\, ${call}`],
    [`LOCATION:${call}`, 'CONFERENCE;VALUE=URI:https://zoom.us/j/1'],
    [`LOCATION:${call}`, 'STATUS:CANCELLED'],
    [`LOCATION:${call}`, withStreet],
  ])('is a draft with %j', async (...lines) => {
    expect(await statusesOf(entry(...lines))).toEqual(['draft'])
  })

  it.each([
    ['notes.md', `# Tea 2024-03-02\n\nWhere: ${call}\n\n## Water\n\n- Soft.`],
    ['notes.md', `# Tea 2024-03-02\n\n**Where:** <${call}>\n\n- Soft.`],
    ['notes.md', `# Tea 2024-03-02\n\n## Location\n\n${call}\n\n## Water\n\n- Soft.`],
    ['notes.md', `---\ntitle: Tea\ndate: 2024-03-02 18:00\nlocation: ${call}\n---\nWe meet at ${call}.`],
    ['notes.txt', `Tea 2024-03-02\nPlace: meet.example.org\n\n- Soft.`],
    [
      '2024-03-02.html',
      `<html><h1>Notes 2024-03-02</h1><p>Where: <a href="${call}">${call}</a></p><p>Soft.</p></html>`,
    ],
    ['README.md', `# Club\n\n## About\n\nTea.\n\n## Events\n\n### Tea 2024-03-02\n\nWhere: ${call}\n\nSoft.`],
    ['README.md', `# Club\n\n## Events\n\n| Date | Title | Place |\n|-|-|-|\n| 2024-03-02 | Tea | ${call} |`],
  ])('is a draft in %s with %j', async (file, text) => {
    expect(await statusesOf({ [file]: text })).toEqual(['draft'])
  })

  it('is a draft in a set of files, also if the organizer chose where the place is', async () => {
    const notes = (label: string) =>
      Object.fromEntries([1, 2, 3].map((n) => [`notes/2024-0${n}-02.md`, `# Tea\n\n${label} ${call}\n\n- Soft ${n}.`]))
    const from = [{ path: '', fact: 'place', source: 'label:room' }]

    expect(await statusesOf(notes('Where:'))).toEqual(['draft', 'draft', 'draft'])
    expect(await statusesOf(notes('## Location\n\n'))).toEqual(['draft', 'draft', 'draft'])
    expect(await statusesOf(notes('Room:'), { from })).toEqual(['draft', 'draft', 'draft'])
  })

  it.each([
    [`${call}/tea`, [`LOCATION:${call}/tea`]],
    [`${call}/tea`, ['LOCATION:meet.example.org/tea']],
    [`${call}/tea`, [`LOCATION:${call}/tea?utm_source=mail`]],
    [`${call}/tea`, [`LOCATION:${call}/tea ${call}/spare`]],
    [call, [`LOCATION:${call}`, `CONFERENCE;VALUE=URI:${call}`]],
  ])('is published if %s became its link to join, with %j', async (joinUrl, lines) => {
    const { all } = await readFiles(entry(...lines, `DESCRIPTION:Every month.\\n\\n${joinUrl}`))

    expect(all('event').map((one) => [one.status, one.joinUrl, one.summary])).toEqual([
      [undefined, joinUrl, 'Every month.'],
    ])
  })
})

it.each([
  ['LOCATION:St.Gallen'],
  ['LOCATION:Room 4.12'],
  ['LOCATION:The Pot\\, https://pot.example.org'],
  ['LOCATION:Online: https://www.youtube.com/@tea'],
  ['LOCATION:https://luma.com/event/evt-1', withStreet],
])('publishes an event that has a place of its own, with %j', async (...lines) => {
  expect(await statusesOf(entry(...lines))).toEqual([undefined])
})
