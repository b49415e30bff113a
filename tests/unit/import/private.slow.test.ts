import { describe, expect, it } from 'vitest'
import type { Item } from '#domains/import/planned-item-types'
import { calendarOf, type Files, readFiles, readme } from '#tests/support/text/imports'

const kinds = ['text', 'event', 'series', 'entry', 'resource', 'tag', 'topic'] as const

/** What visitors would get of the files, and the items themselves. */
async function read(files: Files, options = {}) {
  const report = await readFiles(files, options)
  const items: Item[] = kinds.flatMap((kind) => report.all(kind))
  const open = items.filter((item) => !('status' in item) || !item.status || item.status === 'cancelled')
  const shown = JSON.stringify(open, (name, value) => (/^(?:key|joinUrl|joinDetails)$/.test(name) ? undefined : value))
  return { ...report, open, shown }
}
const event = (...lines: string[]) => ({
  'a.ics': calendarOf(['UID:a', 'SUMMARY:Tea', 'DTSTART:20260302T180000Z', 'DURATION:PT1H', ...lines]),
})
const topicPage =
  'Tea\nA drink.\nPosition on the Adoption Curve\nInnovators\nPresentations about Tea\n[Steep well](https://example.org/s)'

describe('a private file', () => {
  it.each([
    ['meetings', '## 2024-04-02\n\n- Salaries\n\n## 2024-05-02\n\n- More'],
    ['a topic page', topicPage],
    ['a note with links', 'My [[thoughts]].\n\nThe salary table: https://example.org/d'],
    [
      'a list of links',
      '- [Kettles of the world](https://example.org/1)\n- [Cups of the world](https://example.org/2)',
    ],
    ['a README', readme],
  ])('with %s has nothing public, and the report says so', async (_name, text) => {
    const name = text === readme ? 'README.md' : 'a.md'
    const { open, said } = await read({ [name]: `---\nprivate: true\n---\n${text}` })
    expect(open).toEqual([])
    expect(said).toContain(`${name}:null This file says “private: true”, so nothing of it becomes public.`)
  })

  it.each([
    ['draft: false\nprivate: true', 'draft'],
    ['draft: ja', 'draft'],
    ['visibility: members', 'draft'],
    ['status: in review', 'draft'],
    ['tags: [tea, private]', 'draft'],
    ['date: 2030-01-01', 'draft'],
    ['date: 2024-03-02\npublishDate: 2030-01-01', 'draft'],
    ['build:\n  render: never', 'draft'],
    ['bozza: true', 'draft'],
    ['draft: false\nstatus: publish\npublished: 2024-03-02', undefined],
  ])('is known by %j', async (top, status) => {
    const { all } = await readFiles({ 'a.md': `---\ntitle: A\ndescription: B\n${top}\n---\nText.` })
    expect(all('entry').map((page) => page.status)).toEqual([status])
  })

  it.each([
    ['a.md', '# Coffee 2024-03-02 [DRAFT]', 'draft'],
    ['a.md', '# Coffee 2024-03-02\n\n**Confidential: do not share**', 'draft'],
    ['a.md', '# Coffee\n\nDate: 2024-03-02\nHost: Ana\nType: Meetup\nVisibility: Private', 'draft'],
    ['a.md', '# Coffee\n\nDate: 2024-03-02\nStatus: Done', undefined],
    ['a.md', '# Coffee 2024-03-02\n\n> Internal use only. Not for publication.', 'draft'],
    ['a.md', '# Protokoll 2024-03-02\n\nVERTRAULICH – nicht weitergeben', 'draft'],
    ['2024-03-02 (private).md', '', 'draft'],
    ['a.md', '# Private clouds 2024-03-02', undefined],
  ])('is known by a stamp in %s with %j', async (file, top, status) => {
    const { all } = await readFiles({ [file]: `${top}\n\n- Tea` })
    expect(all('event').map((one) => one.status)).toEqual([status])
  })

  it('is known by its folder', async () => {
    const { open } = await read({ 'private/2024-03-02.md': '- Salaries', '2024-04-02.md': '- Tea' })
    expect(open).toMatchObject([{ date: '2024-04-02' }])
  })

  it.each([
    ['a draft', 'draft: true', {}],
    ['skipped', '', { skip: ['b.md'] }],
  ])('gives its title to no public link when it’s %s', async (_name, top, options) => {
    const { all, shown } = await read(
      {
        'a.md': '# Water\n\n- See [our plans](b.md) and [[later]].',
        'b.md': `---\ntitle: SECRET\naliases: [later]\n${top}\n---\nText.`,
        'c.md': '---\ntitle: More\ndraft: true\n---\n- See [our plans](b.md).',
      },
      options,
    )
    expect(shown).not.toContain('SECRET')
    expect([all('entry')[0]?.markdown, all('entry').at(-1)?.markdown]).toEqual([
      '- See our plans and [[later]].',
      '- See [[SECRET|our plans]].',
    ])
  })

  it('makes a draft of the event that it shares with a public file', async () => {
    const { shown } = await read({
      'a.md': '# Coffee 2024-03-02\n\n- Tea',
      'b.md': '---\ndraft: true\n---\n# Coffee 2024-03-02\n\n- Salaries',
    })
    expect(shown).not.toContain('Salaries')
  })
})

it('keeps a page’s tag and links back if it’s imported as a draft', async () => {
  expect((await read({ 'a.txt': topicPage }, { draft: true })).open).toEqual([])
})

it.each([
  ['[Ana](mailto:ana@example.org) [Bo](mailto:bo@example.org)', 'draft'],
  ['ana@example.org, bo@example.org', 'draft'],
  ['Write to [hello@example.org](mailto:hello@example.org).', undefined],
])('holds back notes with the email addresses of several people: %s', async (line, status) => {
  const { all, said } = await read({ 'notes.md': `# Coffee 2024-03-02\n\n## Tea\n\n- Who: ${line}` })
  expect(all('event')[0]?.status).toBe(status)
  expect(said.join().includes('2 email addresses')).toBe(status === 'draft')
})

it('keeps bookmarks in a private folder from the public', async () => {
  const link = '<DT><A HREF="https://example.org/a">Lawyers in town</A>'
  const { open, found } = await read({
    'a.html': `<!DOCTYPE NETSCAPE-Bookmark-file-1><DL><DT><H3>Private</H3><DL>${link}`,
  })
  expect([found.resources, open]).toEqual([1, []])
})

it('keeps the changed date of a private event private', async () => {
  const main = ['UID:a', 'DTSTART:20240302T180000Z', 'RRULE:FREQ=WEEKLY;COUNT=2', 'CLASS:X-TEAM']
  const change = ['UID:a', 'RECURRENCE-ID:20240309T180000Z', 'DTSTART:20240310T180000Z']
  const { open, found } = await read({ 'a.ics': calendarOf(main, change) })
  expect([found.events, open]).toEqual([2, []])
})

describe('a call in a calendar', () => {
  const zoom = 'https://zoom.us/j/5550100123?pwd=SECRET'
  it.each([
    [`LOCATION:${zoom}; Room 4`, 'DESCRIPTION:Bring tea.'],
    ['LOCATION:https://x.example.org/SECRET', 'DESCRIPTION:Bring tea.\\nPassword: SECRET'],
    ['LOCATION:https://x.example.org/a', 'DESCRIPTION:Κωδικός: SECRET\\nBring tea.'],
    ['LOCATION:Zoom\\, Meeting ID: 555 010 0123\\, Passcode: SECRET', 'DESCRIPTION:Bring tea.'],
    ['LOCATION:The Pot', 'DESCRIPTION:Bring tea.\\nHuone: https://x.example.org/a\\nAvain: 1SECRET2'],
    ['LOCATION:Teams', 'DESCRIPTION:Bring tea.\\nJoin now<https://teams.microsoft.com/l/meetup-join/SECRET>'],
    ['LOCATION:Online', 'DESCRIPTION:Bring tea. Täällä https://x.example.org/SECRET'],
    ['LOCATION:The Pot', 'DESCRIPTION:Bring tea.\\nhttps://x.example.org/SECRET\\nMot de passe : SECRET'],
    ['LOCATION:The Pot', 'DESCRIPTION:Bring tea.\\nDa casa: https://x.example.org/SECRET\\nCodice di accesso: SECRET'],
    ['LOCATION:The Pot', 'DESCRIPTION:Bring tea.\\nWe are in https://x.example.org/SECRET (password SECRET)'],
    ['LOCATION:https://x.example.org/a', 'DESCRIPTION:Bring tea.\\nHasło do pokoju to SECRET.'],
    ['LOCATION:https://x.example.org/a', 'DESCRIPTION:Bring tea.\\nLösenordet är SECRET'],
    ['LOCATION:https://x.example.org/a', 'DESCRIPTION:Bring tea.\\n合言葉は「SECRET」です。'],
    ['LOCATION:Online', 'DESCRIPTION:Bring tea. To be with us in the video call, see https://x.example.org/SECRET'],
    ['CONFERENCE;VALUE=URI:https://x.example.org/SECRET', 'DESCRIPTION:Bring tea.'],
    [`URL:${zoom}`, 'DESCRIPTION:Bring tea.<br><b>Passcode</b>: SECRET'],
    ['X:y', `DESCRIPTION:Bring tea.\\n${zoom}\\n\\n会议号：555 010 0123\\nPääsykoodi:\\n91SECRET7`],
    ['X:y', 'DESCRIPTION:Bring tea. We are at meet.google.com/SECRET. The password is SECRET.'],
    [
      'RRULE:FREQ=WEEKLY',
      `DESCRIPTION:Bring tea.\\n\\nJoin Zoom Meeting\\n${zoom}\\n\\nOne tap mobile\\n+13015550100,,5550100123#\\n\\nJoin instructions\\nhttps://zoom.us/meetings/5550100123/invitations?signature=SECRET`,
    ],
  ])('is only for guests with %j and %j', async (...lines) => {
    const { all, shown, said } = await read(event(...lines))
    expect(shown).not.toMatch(/SECRET|555/)
    const [first] = all('event')
    expect([first?.summary, first?.status, first?.mode]).toEqual([
      'Bring tea.',
      undefined,
      expect.stringMatching(/online|hybrid/),
    ])
    expect(`${first?.joinUrl} ${first?.joinDetails}`).toContain('SECRET')
    expect(said).toEqual([expect.stringMatching(/only guests see/i)])
  })

  it('leaves the sentences and facts beside it', async () => {
    const text = `We talk about queues. Join at ${zoom} and say hi. All are welcome.\\nSpeaker: Olga\\nSlides: https://example.org/s`
    expect((await read(event(`DESCRIPTION:${text}`))).all('event')).toMatchObject([
      {
        summary: 'We talk about queues. All are welcome.\nSpeaker: Olga\nSlides: https://example.org/s',
        joinUrl: zoom,
      },
    ])
  })

  it('is not the page of an event in person', async () => {
    const lines = [
      'LOCATION:https://luma.com/event/evt-1',
      'GEO:52.5;13.4',
      'DESCRIPTION:Address:\\nMain Street 5\\nBerlin\\n\\nHi.',
    ]
    expect((await read(event(...lines))).all('event')).toMatchObject([
      { mode: 'in-person', place: 'Main Street 5, Berlin', links: [{ url: 'https://luma.com/event/evt-1' }] },
    ])
  })
})

describe('a call in another text', () => {
  const call = 'Zoom: https://zoom.us/j/5550100?pwd=SECRET\nSalasana: 12SECRET'
  const board = { lists: [], cards: [{ name: 'Tea', desc: `Bring tea.\n${call}` }] }
  it.each([
    ['notes.md', `# Coffee\n\nDate: 2024-03-02\n${call}\n\n## Water\n\n- Bring tea.`],
    [
      'notes.md',
      '# Coffee 2024-03-02\n\n| Where | https://x.example.org/SECRET |\n|-|-|\n| PIN | SECRET |\n\nBring tea.',
    ],
    ['notes.md', '---\ndate: 2024-03-02\nzoom: https://x.example.org/SECRET\npasscode: SECRET\n---\n- Bring tea.'],
    ['README.md', `# Club\n\n## About\n\nBring tea.\n${call}`],
    ['README.md', '# Club\n\n## About\n\nBring tea. We are at https://x.example.org/SECRET on Fridays, code 55501.'],
    ['notes.md', '# Coffee 2024-03-02\n\nOnline: https://x.example.org/SECRET\n\n- Bring tea.'],
    ['page.md', `# Water\n\nBring tea.\n${call}`],
    ['note.txt', `On water\n\n${call}\nBring tea.`],
    ['board.json', JSON.stringify(board)],
  ])('leaves %s with %j, and nothing else does', async (file, text) => {
    const { shown, said } = await read({ [file]: text })
    expect(shown).not.toContain('SECRET')
    expect(shown).toContain('Bring tea.')
    expect(said.join()).toContain('call')
  })

  it('makes a draft of a page if we are unsure', async () => {
    const { all } = await read({ 'a.md': '# Water\n\nSoft.\n\nVideo call: https://x.example.org/room' })
    expect(all('entry')).toMatchObject([{ status: 'draft', markdown: expect.stringContaining('/room') }])
  })

  it.each([
    'The most common password is 123456.\n\nWeak password: hunter2\n\nIn 2020, Zoom had 300 000 000 users.',
    'Zoom has [rooms](https://example.org/guides/rooms). Zoom tires, says [a study](https://example.org/2021/02/tired).',
    'We tried [Jitsi](https://jitsi.org/jitsi-meet/). You can [download Zoom](https://zoom.us/download).',
    '- LED pin: 13\n- Ground pin: GND\n\n| Pin | Use |\n| - | - |\n| 13 | LED |',
    'From https://example.org/kettles\nISBN: 9780132350884',
    'We discussed the call with the vendor, see https://example.org/vendor',
  ])('is not found in an article with %j', async (text) => {
    const { all, said } = await read({ 'a.md': `---\ntitle: A\ndescription: B\n---\n${text}` })
    expect([all('entry')[0]?.markdown, all('entry')[0]?.status, said]).toEqual([text, undefined, []])
  })

  it.each([
    'Passcode: 4711',
    'Wi-Fi password: beans',
    'Zoom password: beans',
    'https://x.example.org/a\nGuest password: beans',
  ])('may be %j alone', async (line) => {
    expect((await read({ 'a.md': `# Water\n\nSoft.\n\n${line}` })).open).toEqual([])
  })

  it('is not found in notes about passwords and Zoom', async () => {
    const notes =
      '## Passwords\n\n- Rotate the password every 90 days.\n- [Zoom scaled](https://blog.zoom.us/a) well\n\n```yaml\npassword: example\n```'
    const { all, said } = await read({ '2024-03-02.md': notes }, { mode: 'online' })
    expect([all('event')[0]?.notes, said]).toEqual([notes, []])
  })
})

describe('the preview', () => {
  it('has what visitors read of an item, and what only guests do', async () => {
    const { items } = await read(event('DESCRIPTION:Bring **tea**.\\nPIN: 4711', 'LOCATION:https://zoom.us/j/1'))
    expect(items[0]?.texts).toEqual([
      { label: 'Description', markdown: 'Bring **tea**.', kind: 'text' },
      { label: 'Only for guests', markdown: 'https://zoom.us/j/1\nPIN: 4711', kind: 'text' },
    ])
  })

  it('has only the beginning of texts once it’s large', async () => {
    const pages = Array.from({ length: 55 }, (_, at) => [`${at}.md`, `# Page ${at}\n\n${'Words'.repeat(7600)}`])
    const labels = (await readFiles(Object.fromEntries(pages))).items.map(({ texts }) => texts?.at(-1)?.label)
    expect([labels[0], labels.at(-1)]).toEqual(['Text', 'Text (the beginning)'])
  })
})
