import { isUtf8 } from 'node:buffer'

const windows = new TextDecoder('windows-1252')
const windowsCharacters = windows.decode(Uint8Array.from({ length: 256 }, (_, byte) => byte))

/** Decodes UTF-8, UTF-16 or Windows-1252, and normalizes line ends to LF. Null if the bytes are not text. */
export function decodeText(bytes: Buffer): string | null {
  const text = decodeBytes(bytes).replace(/\r{1,2}\n?/g, (end) => (end === '\r\r' ? '\n\n' : '\n'))
  // Remove byte order marks, which concatenated files have in the middle, and the Ctrl-Z that ends DOS files.
  return text.includes('\0') ? null : repairMojibake(text).replaceAll('\uFEFF', '').replaceAll('\x1A', '')
}

function decodeBytes(bytes: Buffer): string {
  const mark = bytes.toString('hex', 0, 2)
  // Without a byte order mark, detect UTF-16 by the zero byte in each ASCII character.
  const start = bytes.subarray(0, 100)
  const zero = start.indexOf(0) === start.lastIndexOf(0) ? -1 : start.indexOf(0)
  if (mark === 'feff' || (mark !== 'fffe' && zero % 2 === 0)) return new TextDecoder('utf-16be').decode(bytes)
  if (mark === 'fffe' || zero > 0) return new TextDecoder('utf-16le').decode(bytes)
  if (isUtf8(bytes)) return bytes.toString()
  // iCalendar can wrap a line in the middle of a multi-byte character, so rejoin those and try UTF-8 again.
  const unwrapped = Buffer.from(
    bytes.toString('latin1').replace(/(?<=[\x80-\xF4])\r?\n[ \t](?=[\x80-\xBF])/g, ''),
    'latin1',
  )
  return isUtf8(unwrapped) ? unwrapped.toString() : windows.decode(bytes)
}

/** Restores UTF-8 that was read as Windows-1252, such as "JosÃ©". */
function repairMojibake(text: string): string {
  return text.replace(/[\xC2-\xF4][\x80-\u2122]{1,200}/g, (run) => {
    const codes = [...run].map((character) => windowsCharacters.indexOf(character))
    const bytes = Buffer.from(codes)
    // Leave pairs like ß“ and É” alone. They look garbled, but are correct in „Strauß“ and “JOSÉ”.
    return codes.includes(-1) || !isUtf8(bytes) || /^[É-ß].$/.test(run) ? run : bytes.toString()
  })
}
