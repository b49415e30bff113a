import { join } from 'node:path'
import { lruCache } from '#lib/lru'
import { escapeHtml } from '#lib/text/html'
import { cutAtWord, directionOf } from '#lib/text/unicode'
import { loadSharp } from './load-sharp.ts'

// Not translated in this file: its strings name fonts.

// Draws what the site's own fonts lack. Pango, within sharp, joins and orders the letters, and also uses the server's fonts.

/** Inter has Cyrillic, Greek and common signs. */
const fontFiles = [
  'inter/400Regular/Inter_400Regular',
  'inter/700Bold/Inter_700Bold',
  'noto-emoji/400Regular/NotoEmoji_400Regular',
]

let registered: Promise<unknown> | undefined

/** A font stays available in the process once a text was drawn with its file. */
async function registerFonts(): Promise<void> {
  for (const file of fontFiles) {
    const fontfile = join(process.cwd(), 'node_modules', '@expo-google-fonts', `${file}.ttf`)
    await (await loadSharp())({ text: { text: 'a', fontfile } })
      .raw()
      .toBuffer()
  }
}

async function render(text: string, attributes: string, font: string, width?: number) {
  registered ??= registerFonts()
  await registered
  const markup = `<span ${attributes}>${escapeHtml(text)}</span>`
  return (await loadSharp())({
    text: { text: markup, font: `Inter, ${font}`, rgba: true, wrap: 'word-char', ...(width && { width }) },
  })
}

/** For a character that no font has, Pango draws a box with its code, whether or not it may use other fonts. */
async function hasGlyph(character: string): Promise<boolean> {
  const pixelsOf = async (fallback: boolean) =>
    (await render(character, `fallback="${fallback}"`, '40'))
      .extractChannel('alpha')
      .raw()
      .toBuffer({ resolveWithObject: true })
  const [{ data, info }, withoutFallback] = [await pixelsOf(true), await pixelsOf(false)]
  if (!data.equals(withoutFallback.data)) return true
  // Either Inter has it, or it is the box: every row with ink then begins and ends in the same columns.
  // The box's digits make its rows differ, unlike those of a plain bar.
  const rows = Array.from({ length: info.height }, (_, y) =>
    data.subarray(y * info.width, (y + 1) * info.width),
  ).filter((row) => row.some(Boolean))
  const hasStraightSides =
    new Set(rows.map((row) => `${row.findIndex(Boolean)} ${row.findLastIndex(Boolean)}`)).size === 1
  return !(hasStraightSides && new Set(rows.map((row) => row.join())).size > 8)
}

const glyphs = lruCache<Promise<boolean>>(5000)

/** Whether the fonts have every letter and sign of a text. */
export async function canDrawText(text: string): Promise<boolean> {
  for (const character of new Set(text.match(/[^\p{ASCII}\p{M}\p{Cf}Ά-ώЀ-ӿ\s]/gu)))
    if (!(await glyphs(character, () => hasGlyph(character).catch(() => false)))) return false
  return true
}

type TextStyle = { size: number; bold: boolean; color: string; width: number; lines: number }

/** Draws a text as a PNG, at most `width` wide. A text that needs more lines gets smaller, and is then cut. */
export async function drawText(text: string, { size, bold, color, width, lines }: TextStyle) {
  // A direction mark at the start decides the order of the words.
  const mark = directionOf(text) === 'rtl' ? '\u200F' : ''
  const maxHeight = Math.min(lines * size * 1.3, 250)
  for (let [shown, scale] = [text, 1]; ;) {
    const picture = await render(
      mark + shown,
      `foreground="${color}"`,
      `${bold ? 'Bold ' : ''}${Math.round(size * scale)}`,
      width,
    )
    const { data, info } = await picture.png().toBuffer({ resolveWithObject: true })
    if (info.height <= maxHeight || shown.length < 8)
      return { bytes: data, type: 'image/png', width: info.width, height: info.height }
    if (size * scale > 22 && scale > 0.6) scale -= 0.12
    else shown = cutAtWord(shown, Math.floor(shown.length * 0.8))
  }
}
