/** The default accent color. It must equal `--rim` in the light theme of components/ui/tokens.css. */
export const defaultAccent = '#1a48bc'

/** The accent color to store. The default accent is stored as null, because it has its own dark theme colors. */
export const customAccentOf = (color = defaultAccent): string | null => (color === defaultAccent ? null : color)

/**
 * The shades of an accent color in one theme. `fill` is the color itself, for buttons; `on` is their text color, and
 * `hover` their hover color. `rim` is for text and lines, and `soft` is a background behind text.
 */
export type Shades = Record<'fill' | 'on' | 'hover' | 'rim' | 'soft', string>

const [black, white, ink, darkSurface] = ['#000000', '#ffffff', '#151d2e', '#131e3a']

const channels = (color: string) => [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16))

/** Relative luminance, as in WCAG 2.2. */
function luminance(color: string): number {
  const linear = (value: number) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
  const [red = 0, green = 0, blue = 0] = channels(color).map((value) => linear(value / 255))
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

function mixColors(color: string, other: string, percent: number): string {
  const target = channels(other)
  const mixed = channels(color).map((value, at) => Math.round(value + (((target[at] ?? 0) - value) * percent) / 100))
  return `#${mixed.map((value) => value.toString(16).padStart(2, '0')).join('')}`
}

/** Mixes in as little of the other color as is needed to reach the wanted luminance. */
function mixColorUntilLuminance(color: string, other: string, isEnough: (luminance: number) => boolean): string {
  for (let percent = 0; percent < 100; percent += 2) {
    const mixed = mixColors(color, other, percent)
    if (isEnough(luminance(mixed))) return mixed
  }
  return other
}

/** The light and dark theme's shades of a #rrggbb color. The luminance limits give WCAG AA contrast for any hue. */
export function accentShades(accent: string | null): { light: Shades; dark: Shades } {
  const color = accent ?? defaultAccent
  const [on, away] = luminance(color) <= 0.18 ? [white, black] : [black, white]
  const filled = { fill: color, on, hover: mixColors(color, away, 16) }
  // A bright accent would look muddy if darkened enough for text, so the normal text color is used instead.
  const light = luminance(color) > 0.24 ? ink : mixColorUntilLuminance(color, black, (value) => value <= 0.14)
  const dark = mixColorUntilLuminance(color, white, (value) => value >= 0.33)
  return {
    light: { ...filled, rim: light, soft: mixColorUntilLuminance(color, white, (value) => value >= 0.84) },
    dark: { ...filled, rim: dark, soft: mixColorUntilLuminance(dark, darkSurface, (value) => value <= 0.027) },
  }
}

/** The CSS custom properties that override the accent colors of components/ui/tokens.css. */
export function accentCssVariablesOf(accent: string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(accentShades(accent)).flatMap(([theme, shades]) =>
      Object.entries(shades).map(([shade, color]) => [`--accent-${theme}-${shade}`, color]),
    ),
  )
}
