import { inflateRawSync } from 'node:zlib'
import readExcelFile from 'read-excel-file/node'
import { expect, it } from 'vitest'
import { toExcel } from '#lib/excel'

/** A file in a ZIP file, found as programs find it: through the directory at its end. */
function fileIn(zip: Buffer, wanted: string): string {
  const end = zip.lastIndexOf('PK\x05\x06')
  let at = zip.readUInt32LE(end + 16)
  while (at < end) {
    const [size, length, from] = [zip.readUInt32LE(at + 20), zip.readUInt16LE(at + 28), zip.readUInt32LE(at + 42)]
    const body = from + 30 + zip.readUInt16LE(from + 26) + zip.readUInt16LE(from + 28)
    if (zip.toString('utf8', at + 46, at + 46 + length) === wanted)
      return inflateRawSync(zip.subarray(body, body + size)).toString()
    at += 46 + length + zip.readUInt16LE(at + 30) + zip.readUInt16LE(at + 32)
  }
  throw new Error(`There is no ${wanted}.`)
}

/** The cells of a workbook by their addresses, as its XML has them: a number, or text with its quotes. */
function cellsOf(workbook: Buffer): Record<string, string> {
  const texts = [...fileIn(workbook, 'xl/sharedStrings.xml').matchAll(/<t[^>]*>(.*?)<\/t>/gs)].map(([, text]) => text)
  const cells = fileIn(workbook, 'xl/worksheets/sheet1.xml').matchAll(/<c r="(\w+)"([^>]*)><v>(.*?)<\/v>/g)
  return Object.fromEntries(
    [...cells].map(([, at, type, value]) => [at, type?.includes('t="s"') ? `"${texts[Number(value)]}"` : value]),
  )
}

it('writes a workbook in which text stays text, and numbers are numbers', async () => {
  const rows = [
    { name: '=1+1 José', brings: 2, answers: 'Lunch? <Yes>\nTea & cake' },
    { name: '_x000D_', brings: 0, answers: null },
  ]
  expect(cellsOf(await toExcel(rows, ['name', 'brings', 'answers'], 'Guests'))).toEqual({
    ...{ A1: '"name"', B1: '"brings"', C1: '"answers"' },
    ...{ A2: '"=1+1 José"', B2: '2', C2: '"Lunch? &lt;Yes&gt;\nTea &amp; cake"' },
    ...{ A3: '"_x005F_x000D_"', B3: '0' },
  })
})

it('leaves out characters that would make the file unreadable', async () => {
  const workbook = await toExcel([{ name: 'A\u0000\u001b\ud800b😀' }], ['name'], 'Guests')
  expect(cellsOf(workbook).A2).toBe('"Ab😀"')
})

it('keeps words that every JavaScript object has', async () => {
  const words = Object.getOwnPropertyNames(Object.prototype)
  const [sheet] = await readExcelFile(
    await toExcel(
      words.map((word) => ({ word })),
      ['word'],
      'Guests',
    ),
  )
  expect(sheet?.data.flat()).toEqual(['word', ...words])
})
