import { expect, it } from 'vitest'
import { calendarOf, readFiles } from '#tests/support/text/imports'

const url = 'https://example.org/secret'
const bookmarks = {
  'b.html': '<!DOCTYPE NETSCAPE-Bookmark-file-1><DL><DT><A HREF="https://example.org/a">Cups</A></DL>',
}

it.each([
  ['a.csv', `Title,URL,Username,Password,Notes\nBank,${url},ana@example.org,x,y`, 'saved passwords'],
  ['a.txt', `"url";"Benutzer";"Passwort"\n"${url}";"ana";"x"`, 'saved passwords'],
  ['a.csv', 'Title,Login URL,Login Password\nBank,www.example.org,x', 'saved passwords'],
  ['a.txt', `Website URL: ${url}\nLogin: ana\nPassword: x`, 'saved passwords'],
  ['a.csv', `name,login_uri,login_password\nBank,${url},x`, 'saved passwords'],
  ['a.csv', `example.org,${url},ana,hunter22\nexample.org,${url},bo,letmein`, 'saved passwords'],
  ['a.csv', `"Bank";"${url}";"ana@example.org";"hunter22";"A note"`, 'saved passwords'],
  ['a.csv', `Bank,${url},ana,S3cret!x`, 'saved passwords'],
  ['a.json', JSON.stringify({ items: [{ login: { uris: [{ uri: url }], password: 'x' } }] }), 'saved passwords'],
  ['a.json', JSON.stringify({ history: [{ url, title: 'Bank', time_usec: 1 }] }), 'browsing history'],
  ['a.csv', `DateTime,NavigatedToUrl,PageTitle\n2024,${url},Bank`, 'browsing history'],
])('refuses %s with %j, whatever is chosen', async (name, text, reason) => {
  await expect(readFiles({ [name]: text })).rejects.toThrow(reason)
  const { all, problems } = await readFiles(
    { [name]: text, ...bookmarks },
    { publicLinks: true, as: [{ path: '', kind: 'links' }] },
  )
  expect([all('resource'), problems]).toMatchObject([
    [{ title: 'Cups' }],
    [{ file: name, message: expect.stringContaining(reason) }],
  ])
})

it('names each refused file of an archive that has nothing else', async () => {
  const files = {
    'history.csv': `DateTime,NavigatedToUrl,PageTitle\n2024,${url},Bank`,
    'logins.csv': `name,login_uri,login_password\nBank,${url},x`,
  }
  await expect(readFiles(files)).rejects.toThrow(/logins\.csv: .*saved passwords.*history\.csv: .*browsing history/)
})

it.each([bookmarks, { 'a.csv': `url,title\n${url},Cups` }, { 'a.json': JSON.stringify([{ url, title: 'Cups' }]) }])(
  'only suggests the links of %j, unless they are called public',
  async (files) => {
    const statusWith = async (publicLinks: boolean) =>
      (await readFiles(files, { publicLinks })).all('resource').map(({ status }) => status)
    expect([await statusWith(false), await statusWith(true)]).toEqual([['suggested'], [undefined]])
  },
)

it.each([
  `Cups,${url},talk,PyCon2024`,
  `example.org,${url},tools,unread`,
  `example.org,${url},1700000000,python3`,
  `example.org,${url},tools,2024-03-02T18:00:00Z`,
  `example.org,${url},tools,https://example.org/a%201.png`,
  `name,url,folder,tag\nexample.org,${url},tools,python3`,
])('does not take the table %j for logins', async (text) => {
  expect((await readFiles({ 'a.csv': text })).all('resource')).toMatchObject([{ url }])
})

it('holds back a link with a token, and reads people with a last visit', async () => {
  expect(
    (await readFiles({ 'a.csv': `url,title\n${url}?access_token=1,Cups` }, { publicLinks: true })).all('resource'),
  ).toMatchObject([{ status: 'draft' }])
  expect(
    (await readFiles({ 'a.csv': `Name,Email,Website,Last visit date\nAna,a@example.org,${url},2024` })).rows,
  ).toMatchObject([{ name: 'Ana' }])
})

const entryOf = async (...lines: string[]) =>
  (await readFiles({ 'a.ics': calendarOf(['UID:1', 'DTSTART:20240302T180000Z', 'LOCATION:Room 4', ...lines]) })).all(
    'event',
  )[0]

it('keeps a “Busy” entry a draft', async () => expect((await entryOf('SUMMARY:Busy'))?.status).toBe('draft'))

it.each([
  'https://www.google.com/url?q=https://zoom.us/j/5550100123&sa=D',
  'https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Fzoom.us%2Fj%2F5550100123',
  'https://urldefense.proofpoint.com/v2/url?u=https-3A__zoom.us_j_5550100123&d=x',
  'https://example.org/out.php?to=https%3A%2F%2Fzoom.us%2Fj%2F5550100123',
])('hides the call behind %s', async (link) => {
  expect(await entryOf('SUMMARY:Tea', `DESCRIPTION:<a href="${link}">Here</a>`)).toMatchObject({
    summary: '',
    joinUrl: expect.stringContaining('5550100123'),
  })
})

it('drops a wrapper that names its recipient', async () => {
  const link =
    'https://eur01.safelinks.protection.outlook.com/?url=https%3A%2F%2Fexample.org%2Fa.pdf&data=ana%40example.org'
  expect((await entryOf('SUMMARY:Tea', `DESCRIPTION:Read ${link}`))?.summary).toBe('Read https://example.org/a.pdf')
})

it('reads Zotero’s export as links, although it has columns for a podcast’s guests', async () => {
  const rows = ['Clocks', 'Queues', 'Logs', 'Locks', 'Leases'].map(
    (name, at) => `K${at},podcast,On ${name},https://example.org/${name},,${at ? '' : 'Lima'}`,
  )
  const { all } = await readFiles({
    'Reading list.csv': ['Key,Item Type,Title,Url,Cast Member,Guest', ...rows].join('\n'),
  })

  expect(all('resource')).toHaveLength(5)
})
