import { isUtf8 } from 'node:buffer'
import { t } from '#lib/translation/t'

const windows = new TextDecoder('windows-1252')
const windowsCharacters = windows.decode(Uint8Array.from({ length: 256 }, (_, byte) => byte))

/** Decodes text, and normalizes line ends to LF. Null if the bytes are not text. Warns if the encoding was guessed. */
export async function decodeText(bytes: Buffer, warn?: (message: string) => void): Promise<string | null> {
  const text = (decodeUnicode(bytes) ?? (await decodeOldEncoding(bytes, 'windows-1252', warn))).replace(
    /\r{1,2}\n?/g,
    (end) => (end === '\r\r' ? '\n\n' : '\n'),
  )
  // Remove byte order marks, which concatenated files have in the middle, and the Ctrl-Z that ends DOS files.
  return text.includes('\0') ? null : repairMojibake(text).replaceAll('\uFEFF', '').replaceAll('\x1A', '')
}

function decodeUnicode(bytes: Buffer): string | null {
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
  return isUtf8(unwrapped) ? unwrapped.toString() : null
}

const oldEncodings = `windows-1250 windows-1251 windows-1252 windows-1253 windows-1254 windows-1255 windows-1256
  windows-1257 cp874 macroman cp850 cp852 cp866 koi8-r cp932 euc-jp gb18030 big5 cp949`.split(/\s+/)

/** Detection is skipped unless this matches, since the detector misreads "Hélène" as Czech. */
const unusualInWesternText = /[^\p{ASCII}à-åç-ëí-ïñ-öùúüß’‘“”„–—…€«»°\u00A0]|\P{ASCII}{3}|õ(?!e)|\w[“”„…]\w/iu

/** Detects and decodes an old encoding. A few letters prove little, so `usual` wins unless another is clearly likelier. */
export async function decodeOldEncoding(
  bytes: Buffer,
  usual: string,
  warn?: (message: string) => void,
): Promise<string> {
  const { default: iconv } = await import('iconv-lite')
  const usualText = iconv.decode(bytes, usual)
  if (!unusualInWesternText.test(usualText)) return usualText
  // The detector's models are large, and few imports need them.
  const { detectAll } = await import('jschardet')
  const lines = bytes
    .toString('latin1')
    .split(/[\n\0]/)
    .filter((line) => /[\x80-\xFF]/.test(line))
  const sample = Buffer.from(lines.join('\n').slice(0, 20_000), 'latin1')
  const guesses = detectAll(sample, { minimumThreshold: 0, detectEncodings: oldEncodings })
  const usualScore = guesses.find(({ encoding }) => encoding?.toLowerCase() === usual)?.confidence ?? 0
  const other = guesses.find(({ confidence }) => confidence > 1.25 * usualScore)?.encoding ?? usual
  const text = iconv.encodingExists(other) ? iconv.decode(bytes, other) : usualText
  if (text !== usualText)
    warn?.(
      t('We read this as {encoding}. If letters look wrong, save it in UTF-8. In Excel: Save as CSV UTF-8.', {
        encoding: other,
      }),
    )
  return text
}

/** Restores UTF-8 that was read as Windows-1252, such as "JosÃ©". */
function repairMojibake(text: string): string {
  // In parts, since `replace` collects all its matches first.
  return text.replace(/.{1,65536}[\x80-\u2122]*/gs, repairMojibakeInPart)
}

function repairMojibakeInPart(text: string): string {
  return text.replace(/[\xC2-\xF4][\x80-\u2122]{1,200}/g, (run) => {
    const codes = [...run].map((character) => windowsCharacters.indexOf(character))
    const bytes = Buffer.from(codes)
    // Leave pairs like ß“ and É” alone. They look garbled, but are correct in „Strauß“ and “JOSÉ”.
    return codes.includes(-1) || !isUtf8(bytes) || /^[É-ß].$/.test(run) ? run : bytes.toString()
  })
}
