import iconv from 'iconv-lite'
import { expect, it } from 'vitest'
import { openUpload } from '#domains/import/files/open-upload-or-path'
import { readFiles, uploadOf } from '#tests/support/text/imports'

it.each([
  ['windows-1251', 'Олена Шевченко'],
  ['windows-1250', 'Łukasz Wąsik'],
  ['windows-1253', 'Γιώργος Παπάς'],
  ['windows-1254', 'Ayşe Yılmaz'],
  ['windows-1255', 'דנה כהן'],
  ['windows-1256', 'محمد أحمد'],
  ['cp932', '佐藤花子'],
  ['cp949', '김민수'],
])('reads a name in %s, and says that it guessed', async (encoding, name) => {
  const { rows, said } = await readFiles({ 'a.csv': iconv.encode(`name;email\r\n${name};a@example.org`, encoding) })
  expect([rows, said]).toMatchObject([[{ name }], [expect.stringContaining('Save as CSV UTF-8')]])
})

it.each([
  'José Müller',
  'Søren Ødegård',
  'Niño Peña',
  'Þór Guðmundsson',
  'Hélène',
  'João Conceição',
  'Niccolò',
  'Zoë O’Neil',
  'Åsa Öst',
  'Anaïs',
  'Jürgen Weiß, Irène, Íñigo',
])('keeps %s in Windows-1252', async (name) => {
  const { rows, said } = await readFiles({
    'a.csv': iconv.encode(`name;email\r\n${name};a@example.org`, 'windows-1252'),
  })
  expect([rows, said]).toMatchObject([[{ name }], []])
})

it.each([
  ['cp850', 'Reunião'],
  ['cp437', 'café'],
  ['cp866', 'Встреча'],
  ['cp932', '議事録'],
])('reads the names of a ZIP in %s', async (encoding, name) => {
  const raw = Buffer.from(iconv.encode(name, encoding)).toString('latin1')
  const placeholder = 'Q'.repeat(raw.length)
  const zip = uploadOf({ [`${placeholder}.md`]: 'a', '0.md': 'b' })
    .bytes.toString('latin1')
    .replaceAll(placeholder, raw)
  expect(await openUpload('a.zip', Buffer.from(zip, 'latin1'))).toMatchObject({
    value: { files: [{}, { path: `${name}.md` }] },
  })
})

it.each([
  ['10<sup>6</sup> and H<sub>2</sub>O', '10⁶ and H₂O'],
  ['2<sup>n+1</sup> on the 1<sup>st</sup>', '2^(n+1) on the 1st'],
  ['5%<sup><a href="#note">1</a></sup>', '5%[1]'],
  ['We met in room 12. Join at https://meet.jit.si/tee', 'We met in room 12.'],
  ['Gut. Am 14. März unter https://meet.jit.si/tee', 'Gut.'],
  ['Gut. Der 100. Abend im 2. Stock lief über https://meet.jit.si/tee', 'Gut.'],
  ['Gut. Über https://meet.jit.si/tee kam der 3. Gast. Schön.', 'Gut. Schön.'],
  ['Good. Dr. Lima spoke on https://meet.jit.si/tee', 'Good.'],
  ['We began at 18:30. Others came by https://meet.jit.si/tee', 'We began at 18:30.'],
])('writes %s as %s', async (text, notes) => {
  expect((await readFiles({ '2023-03-14.md': `# Tea\n\n${text}` })).all('event')).toMatchObject([{ notes }])
})

it('reads Instapaper’s tags', async () => {
  const { all } = await readFiles({
    'a.csv': 'URL,Title,Tags\nhttps://example.org/a,Cups,"[""tea"",""cups""]"\nhttps://example.org/b,Pots,[]',
  })
  expect(all('resource').map(({ tags }) => tags)).toEqual([['tea', 'cups'], []])
})

it('reads front matter whose value looks like a YAML alias', async () => {
  expect((await readFiles({ 'a.md': '---\ntitle: *nix\n---\nText.' })).all('entry')).toMatchObject([{ title: '*nix' }])
})

it('keeps the tag “private” below a title with stars', async () => {
  expect(
    (await readFiles({ 'a.md': '---\ntitle: "Hi, *all*"\ntags:\n  - private\n---\nText.' })).all('entry'),
  ).toMatchObject([{ status: 'draft' }])
})

it('gives guests the whole sentence about a call, whatever its first part says', async () => {
  const sentence = 'Slides are in room 12. Our call is at https://talk.example.org/tea'
  const { all } = await readFiles({ '2023-03-14.md': `# Tea\n\nGood. ${sentence}` })

  expect(all('event')).toMatchObject([{ notes: 'Good.', joinDetails: sentence }])
})
