import { strToU8, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import writeExcelFile from 'write-excel-file/node'
import type { ColumnChoice } from '#domains/import/view'
import { readFiles } from '#tests/support/text/imports'

const read = (content: string | Uint8Array, columns?: ColumnChoice, name = 'list') =>
  readFiles({ [name]: content }, { columns })

const people = async (content: string | Uint8Array, columns?: ColumnChoice) =>
  (await read(content, columns)).rows.map(({ name, email, note }) => note || `${name} ${email}`.trim())

const [a, b] = ['jose@example.org', 'bo@example.org']
const rows = `José Lima,${a}\nBo O’Neil,${b}\n`
const table = `Name,Email\n${rows}`
const split = `José,Lima,${a}\nBo,O’Neil,${b}`

it.each(
  Object.entries({
    'a table': table,
    'a byte order mark and CRLF': `\uFEFF${table.replaceAll('\n', '\r\n')}`,
    'CR alone': table.replaceAll('\n', '\r'),
    'Windows-1252': Buffer.from(table.replace('’', '\x92'), 'latin1'),
    'UTF-16 with tabs': Buffer.from(`\uFEFF${table.replaceAll(',', '\t')}`, 'utf16le'),
    'big-endian UTF-16 without a mark': Buffer.from(table, 'utf16le').swap16(),
    'UTF-8 once read as Windows-1252': table.replace('é', 'Ã©').replace('’', 'â€™'),
    semicolons: `sep=;\n${table.replaceAll(',', ';')}`,
    'a title': `Email list,\nExported by olga@example.org\n,\n${table}`,
    'no header': rows,
    'a control character in a name': table.replace(' ', '\x07'),
    'an empty column of names': `name,first_name,last_name,email\n${split.replace(/^/gm, ',')}`,
    'no header, and two columns of names': split,
    'a repeated header': table.replace('Bo', 'Name,Email\nBo'),
    German: `Vorname,Name,E-Mail-Adresse\n${split}`,
    Spanish: `Nombre,Apellidos,Correo electrónico\n${split}`,
    Japanese: `氏名,メールアドレス\n${rows}`,
    'an unknown language': `Jina,Barua pepe\n${rows}`,
    'a second column of addresses': `Buyer email,Attendee name,Attendee email\n${b},José Lima,${a}\n${b},Bo O’Neil,${b}`,
    'a form about two people': `Child’s name,Parent forename,Parent family,Parent email\n${split.replace(/^/gm, 'Kid,').replace('Kid', 'Sam')}`,
    dashes: `José Lima - ${a}\nBo O’Neil—${b}`,
    'a dash at the address': `José Lima -${a}\nBo O’Neil -${b}`,
    'a colon and brackets': `1. José Lima: ${a}\n2. Bo O’Neil (${b}).`,
    'names after addresses': `${a} – José Lima\nTo: ${b}: "Bo O’Neil"`,
    'remarks after addresses': `**José Lima** [${a}] brings tea\nName: Bo O’Neil, Email: ${b}`,
    'lines of two kinds': `José Lima - ${a}\nBo O’Neil, ${b}`,
    'addresses in the column of names': `Name\tRole\nJosé Lima <${a}>\tRequired\nBo O’Neil <${b}>\tOptional`,
    'all columns of a spreadsheet': table.replaceAll('\n', `${',""'.repeat(16_382)}\n`),
    'a To line': `To: "José Lima" <${a}>, Bo O’Neil <BO@example.org>`,
    'a list with bullets': `- José Lima <mailto:${a}>\n- ${b} (Bo O’Neil)`,
  }),
)('reads %s', async (_name, content) => {
  expect(await people(content)).toEqual([`José Lima ${a}`, `Bo O’Neil ${b}`])
})

it.each([`${a} ${b}`, `${a},${b}`, `${a};\n${b};`, `${a}\t${b}`, `Email\n${a}\n${b}`, `'${a}' <${a}>; '${b}'`])(
  'reads the addresses in %j',
  async (text) => {
    expect(await people(text)).toEqual([a, b])
  },
)

it.each(['Ana C.', 'Ana (Acme)', 'Lima, Ana', 'Ana: work', 'ana', 'अनीता'])(
  'keeps the pasted name %s whole',
  async (name) => {
    expect(await people(`${name} (${a})`)).toEqual([`${name} ${a}`])
  },
)

it.each([
  `Contact,Status\nBo <${b}>,unsubscribed`,
  `Bo - ${b} - unsubscribed`,
  `unsubscribed: Bo <${b}>`,
  `${b} Bo (unsubscribed)`,
  `Bo <${b}>\tRequired\tunsubscribed`,
])('reads name and status in %j', async (text) => {
  expect((await read(text)).rows).toMatchObject([{ name: 'Bo', note: expect.stringContaining('“unsubscribed”') }])
})

it('reads a line with more addresses than a table has columns', async () => {
  const line = Array.from({ length: 600 }, (_, at) => `p${at}@example.org`).join()
  expect((await read(line)).found.people).toBe(600)
})

it('keeps a name with a comma whole', async () => {
  expect(await people(`Lima, José <${a}>; "Neil, Bo" <${b}>`)).toEqual([`Lima, José ${a}`, `Neil, Bo ${b}`])
})

it.each(['ana lima@example.org', 'ana@example', 'ana.example.org', 'ana@example,org'])(
  'reports %j instead of guessing',
  async (typo) => {
    for (const text of [`${typo}\n${a}\n${b}`, `Ana;${typo}\nJosé;${a}\nBo;${b}`]) {
      const { found, problems } = await read(text)
      expect([found.people, problems[0]?.line]).toEqual([2, 1])
    }
  },
)

it('names the line of each repeated or unusable row', async () => {
  const report = await read(`Name,Email,Topic\r\nJosé,${a},"Two\r\nlines"\r\n\r\nCy,,\r\nJo,JOSE@example.org\r\n`)
  expect(report.found.people).toBe(1)
  expect(report.problems).toEqual([{ file: 'list', line: 5, message: 'The email address is missing.' }])
  expect(report.rows[1]).toMatchObject({ line: 6, outcome: 'repeated', note: 'Same address as line 2' })
})

it('takes the chosen columns', async () => {
  expect(await people(`Name,Email,Work\nJosé,${a},${b}`, { email: 3, name: 0 })).toEqual([b])
  await expect(read(table, { name: 3 })).rejects.toThrow('no column 3')
})

it('reads the sheet with the most addresses, and names the others', async () => {
  const workbook = await writeExcelFile([
    { sheet: 'Team', data: [['olga@example.org']] },
    { sheet: 'All', data: [['Members'], [], ['No.', 'Name', 'Email'], [1, 'José', a], [2, 'Bo', b]] },
  ]).toBuffer()
  expect(await read(workbook)).toMatchObject({
    rows: [
      { line: 4, name: 'José', email: a },
      { line: 5, name: 'Bo', email: b },
    ],
    problems: [{ line: null, message: expect.stringContaining('“Team”') }],
  })
})

const withCell = (cell: string) => zipSync({ 'xl/worksheets/sheet1.xml': strToU8(`<c r="${cell}"><v>1</v></c>`) })

it.each([
  ['an empty file', '', 'no email addresses'],
  ['names alone', 'Timestamp,Full Name\n9/6/2018,Ana', 'no email addresses'],
  ['an open quote', `${table}"Cy,cy@example.org`, 'line 4 is never closed'],
  ['a quote that swallows rows', `Name,Email\n"${rows}"Cy",cy@example.org`, 'line 2 is never closed'],
  ['a zero byte', table.replace(' ', '\0'), 'aren’t text'],
  ['a PDF', `%PDF-1.7\n${a}`, 'this kind of file'],
  ['an old workbook', Buffer.from('d0cf11e0a1b1', 'hex'), 'old Excel file'],
  ['half a workbook', withCell('A1').subarray(0, 40), 'damaged'],
  ['one row too many', `Name,Email\n${`Bo,${b}\n`.repeat(50_001)}`, '50,000 rows'],
])('refuses %s', async (_name, content, message) => {
  await expect(read(content)).rejects.toThrow(message)
})

it.each([
  ['A60000', '50,000 rows'],
  ['XFD40000', 'too large'],
])('refuses a workbook that reaches to %s', async (cell, message) => {
  await expect(read(withCell(cell), {}, 'list.xlsx')).rejects.toThrow(message)
})

it('takes a text file of addresses for people, and one with notes for notes', async () => {
  expect((await read(`Members\n${a}\n${b}`, {}, 'list.txt')).found.people).toBe(2)
  const notes = await read(`Coffee 2024-03-02\n\nTea\n- ask ${a}\n- brew\n- drink`, {}, 'list.txt')
  expect(notes.found).toMatchObject({ people: 0, notes: 1 })
})
