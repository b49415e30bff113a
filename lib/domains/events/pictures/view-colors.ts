// This build is one file, and loads ten times as fast as the main one.
import culori from 'culori/require'
import { defaultAccent } from '#domains/site/rules-accent-color'

/** A color in OKLCH: lightness from 0 to 1, chroma, and hue in degrees. */
type Oklch = readonly [lightness: number, chroma: number, hue: number]

/** The colors of a generated cover, as hex codes. */
export type CoverColors = {
  background: string
  /** Shadows, and the background pattern. */
  shade: string
  /** The text color of the event's number, such as "#4". */
  ink: string
  /** The rims of cups, in the site's accent color. */
  rim: string
  /** Colors that contrast with the background. */
  contrasting: readonly string[]
  /** The sticky note colors that are visible on the background. */
  papers: readonly string[]
}

/** How many background colors generated covers have. prisma/sql/covers.sql has the same number. */
export const coverColorCount = 9

/** The colors of mugs, pens and other items: tomato, teal, mustard, violet, pink, leaf green and sky blue. */
const itemColors: readonly Oklch[] = [
  [0.65, 0.185, 36],
  [0.54, 0.1, 182],
  [0.82, 0.155, 83],
  [0.53, 0.19, 293],
  [0.75, 0.135, 5],
  [0.64, 0.135, 148],
  [0.68, 0.125, 238],
]

const papers = ['#ffe27a', '#ffe27a', '#ffc9b8', '#c4ecd4', '#d3e0ff', '#fff4dc']

function toOklch(color: string): Oklch {
  // Gray has no hue.
  const { l = 0, c = 0, h = 0 } = culori.oklch(color) ?? {}
  return [l, c, h]
}

const toHex = ([l, c, h]: Oklch) => culori.formatHex({ mode: 'oklch', l, c, h })

const hueDistance = (one: number, other: number) => 180 - Math.abs(Math.abs(one - other) - 180)

/** The hue to use for a dark shade. Dark yellow looks muddy, so yellow hues shift toward brown. */
const darkHue = (hue: number) => (hue > 65 && hue < 120 ? 62 : hue)

/** Shades of the accent: a lightness, the highest chroma, and a small change of hue. Light and dark ones alternate. */
const shades: readonly Oklch[] = [
  [0.76, 0.1, -10],
  [0.33, 0.08, 0],
  [0.62, 0.13, 8],
  [0.85, 0.06, 0],
  [0.5, 0.09, -14],
  [0.72, 0.12, 0],
  [0.41, 0.11, 10],
  [0.65, 0.1, -6],
]

function backgroundPaletteOf(accent: Oklch): Oklch[] {
  const [, chroma, hue] = accent
  const shadeOf = ([lightness, maxChroma, turn]: Oklch): Oklch => [
    lightness,
    Math.min(chroma * 0.85, maxChroma),
    ((lightness < 0.7 ? darkHue(hue) : hue) + turn + 360) % 360,
  ]
  return [accent, ...shades.map(shadeOf)]
}

/** The colors of the generated cover with this seed. The first background in the cycle is the site's accent color. */
export function coverColors(accent: string | null, seed: number): CoverColors {
  const rim = accent ?? defaultAccent
  const { hex, oklch } = backgroundOf(rim, seed)
  const [lightness, chroma, hue] = oklch
  const standsOut = ([l, , h]: Oklch) => Math.abs(l - lightness) > 0.22 || hueDistance(h, hue) > 70
  return {
    background: hex,
    shade: toHex([lightness * 0.5, chroma * 0.75, darkHue(hue)]),
    ink: lightness > 0.7 ? toHex([0.27, Math.min(chroma, 0.07), darkHue(hue)]) : '#ffffff',
    rim,
    contrasting: itemColors.filter(standsOut).map(toHex),
    papers: papers.filter((paper) => toOklch(paper)[0] - lightness > 0.13 || hueDistance(toOklch(paper)[2], hue) > 45),
  }
}

/** The background color of a generated cover. Lists show it in the cover's place while the cover loads. */
export function coverBackground(accent: string | null, seed: number): string {
  return backgroundOf(accent ?? defaultAccent, seed).hex
}

function backgroundOf(accent: string, seed: number): { hex: string; oklch: Oklch } {
  const at = seed % coverColorCount
  const oklch = backgroundPaletteOf(toOklch(accent))[at] ?? toOklch(accent)
  return { hex: at === 0 ? accent : toHex(oklch), oklch }
}
