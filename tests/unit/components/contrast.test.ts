import { globSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { accentCssVariablesOf, accentShades } from '#domains/site/rules-accent-color'

type Oklch = [number, number, number]

/** Relative luminance (WCAG 2.2) of an OKLCH color, clipped to sRGB, with Björn Ottosson's matrices. */
function luminance([lightness, chroma, hue]: Oklch): number {
  const a = chroma * Math.cos((hue * Math.PI) / 180)
  const b = chroma * Math.sin((hue * Math.PI) / 180)
  const l = (lightness + 0.3963377774 * a + 0.2158037573 * b) ** 3
  const m = (lightness - 0.1055613458 * a - 0.0638541728 * b) ** 3
  const s = (lightness - 0.0894841775 * a - 1.291485548 * b) ** 3
  const clip = (value: number): number => Math.min(1, Math.max(0, value))
  const red = clip(4.0767416621 * l - 3.3077115913 * m + 0.2309699292 * s)
  const green = clip(-1.2684380046 * l + 2.6097574011 * m - 0.3413193965 * s)
  const blue = clip(-0.0041960863 * l - 0.7034186147 * m + 1.707614701 * s)
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue
}

function hexLuminance(color: string): number {
  const linear = (value: number) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
  const [red = 0, green = 0, blue = 0] = Buffer.from(color.slice(1), 'hex')
  return 0.2126 * linear(red / 255) + 0.7152 * linear(green / 255) + 0.0722 * linear(blue / 255)
}

function contrast(one: Oklch | string, other: Oklch | string): number {
  const [dark = 0, light = 0] = [one, other]
    .map((color) => (typeof color === 'string' ? hexLuminance(color) : luminance(color)))
    .sort((x, y) => x - y)
  return (light + 0.05) / (dark + 0.05)
}

/** The color tokens in the stylesheet, [light, dark] by name. */
function readTokens(): Map<string, [Oklch, Oklch]> {
  const css = readFileSync(new URL('../../../components/ui/tokens.css', import.meta.url), 'utf8')
  const tokens = new Map<string, [Oklch, Oklch]>()
  for (const [, name = '', value = ''] of css.matchAll(/--([a-z\d-]+): ([^;]+);/g)) {
    const [light, dark = light] = [...value.matchAll(/oklch\(([\d.]+) ([\d.]+) ([\d.]+)/g)].map(
      ([, l, c, h]): Oklch => [Number(l), Number(c), Number(h)],
    )
    if (light && dark) tokens.set(name, [light, dark])
  }
  return tokens
}

const grounds = ['enamel', 'surface', 'rim-soft', 'soft']
const papers = [0, 1, 2, 3, 4, 5].map((number) => `pale-${number}`)
const softs = ['yes-soft', 'no-soft', 'now-soft', 'takeaway']
const across = (some: readonly string[], others: readonly string[]) =>
  some.flatMap((one) => others.map((other) => [one, other] as const))

const texts = [
  ...across(['ink', 'muted', 'rim', 'yes', 'no'], grounds),
  ...across(['ink', 'muted', 'rim'], softs),
  ['on-rim', 'rim'],
  ...across(['on-accent'], ['accent', 'hover']),
  ...across(['on-pale'], papers),
  ['yes', 'yes-soft'],
  ['no', 'no-soft'],
  ['on-no', 'no'],
  ['on-now', 'now'],
  ['on-takeaway', 'takeaway'],
  ['enamel', 'ink'],
  ...across(['cup-digits', 'cup-note'], ['cup-coffee']),
] as const

// Edges of controls, focus rings, and meaningful marks. The icon of a notice has the color of its edge.
const shapes = [
  ...across(['control', 'rim', 'no', 'yes', 'now-edge', 'crema'], ['enamel', 'surface']),
  ...across(['rim', 'crema'], ['rim-soft']),
  ...across(['rim'], softs),
  ['yes', 'yes-soft'],
  ['no', 'no-soft'],
  ['now-edge', 'now-soft'],
  ...across(['cup-crema'], ['cup-coffee', 'cup-track']),
  ['on-rim', 'rim'],
] as const

/** Decorative colors, which carry no information. */
const ornaments = [
  'line',
  'speckle',
  'shade',
  'coffee',
  'now',
  'notice-edge',
  'notice-ground',
  'paper',
  'cup-saucer',
  'cup-edge',
  'cup-inside',
  'cup-shadow',
]

/** The tokens used in stylesheets and class names: for text, backgrounds, and edges or marks. */
function tokensInUse(): Record<'text' | 'ground' | 'shape', Set<string>> {
  const used = { text: new Set<string>(), ground: new Set<string>(), shape: new Set<string>() }
  const collect = (kind: keyof typeof used, text: string, pattern: RegExp) => {
    for (const [, name = ''] of text.matchAll(pattern)) used[kind].add(name)
  }
  for (const file of globSync('{app,components}/**/*.{css,tsx}')) {
    const text = readFileSync(file, 'utf8')
    collect('text', text, /(?<![a-z-])color: var\(--([a-z\d-]+)\)/g)
    collect('ground', text, /background(?:-color)?: [^;]*var\(--([a-z\d-]+)\)/g)
    collect('shape', text, /(?:border(?!-radius)|outline|stroke|fill)[a-z-]*: [^;]*var\(--([a-z\d-]+)\)/g)
  }
  return used
}

it('covers every color in use for text, backgrounds and edges', () => {
  const used = tokensInUse()
  const first = (pairs: readonly (readonly [string, string])[]) => pairs.map(([name]) => name)
  const known = [...texts, ...shapes].flat()
  const strange = (names: Set<string>, tested: readonly string[]) =>
    [...names].filter((name) => !tested.includes(name) && !ornaments.includes(name) && !name.includes('radius'))
  // Icons in this color are always next to text.
  expect(strange(used.text, [...first(texts), 'now-edge'])).toEqual([])
  // The café table has a test of its own below.
  expect(strange(used.ground, [...known, 'table'])).toEqual([])
  expect(strange(used.shape, known)).toEqual([])
  expect(used.text.size).toBeGreaterThan(5)
})

const levels = ['00', '20', '40', '60', '80', 'a0', 'c0', 'e0', 'ff']
const accents = levels.flatMap((red) => across(levels, levels).map(([green, blue]) => `#${red}${green}${blue}`))

describe.each([
  ['light', 0],
  ['dark', 1],
] as const)('the %s tokens', (themeName, theme) => {
  const tokens = readTokens()
  const of = (name: string): Oklch => {
    const token = tokens.get(name)
    if (!token) throw new Error(`no token ${name}`)
    return token[theme]
  }

  it('have enough contrast with any accent color', () => {
    const weak = accents.flatMap((accent) => {
      const { fill, on, hover, rim, soft } = accentShades(accent)[themeName]
      const own: Record<string, string> = { accent: fill, 'on-accent': on, hover, rim, 'rim-soft': soft }
      const below =
        (least: number) =>
        ([one, other]: readonly [string, string]) =>
          contrast(own[one] ?? of(one), own[other] ?? of(other)) < least
      return [...texts.filter(below(4.5)), ...shapes.filter(below(3))].map((pair) => `${accent}: ${pair}`)
    })
    expect(weak).toEqual([])
  })

  it('keep muted text readable on sticky notes', () => {
    const css = readFileSync('components/ui/surfaces.css', 'utf8')
    const share = Number(/--muted: color-mix\(in oklab, var\(--ink\) (\d+)%/.exec(css)?.[1]) / 100
    // The ink has almost no chroma, so only the lightness is mixed.
    const mutedOn = (paper: string): Oklch => [of('on-pale')[0] * share + of(paper)[0] * (1 - share), 0, 0]
    expect(papers.filter((paper) => !(contrast(mutedOn(paper), of(paper)) >= 4.5))).toEqual([])
  })

  it('keep large text in any accent color readable on sticky notes, which have the light theme', () => {
    const rims = accents.map((accent) => accentShades(accent).light.rim)
    expect(across(rims, papers).filter(([rim, paper]) => contrast(rim, of(paper)) < 3)).toEqual([])
  })

  it('keep text on the café table readable with any hue', () => {
    const css = readFileSync('components/board/stage/stage.css', 'utf8')
    const [, lightness, chroma] = [...css.matchAll(/from var\(--accent\) ([\d.]+) min\(c, ([\d.]+)\)/g)][theme] ?? []
    const ratios = Array.from({ length: 360 }, (_, hue) =>
      contrast(of('ink'), [Number(lightness), Number(chroma), hue]),
    )
    expect(Math.min(...ratios)).toBeGreaterThanOrEqual(4.5)
  })

  it.each(texts)('have enough contrast for text: %s on %s', (text, ground) => {
    expect(contrast(of(text), of(ground))).toBeGreaterThanOrEqual(4.5)
  })

  it.each(shapes)('have enough contrast for edges: %s on %s', (shape, ground) => {
    expect(contrast(of(shape), of(ground))).toBeGreaterThanOrEqual(3)
  })
})

it('uses every shade of the accent color, and keeps a readable color as it is', () => {
  const properties = accentCssVariablesOf('#be123c')
  const used = readFileSync('components/ui/tokens.css', 'utf8').match(/--accent-(?:light|dark)-[a-z]+/g)
  expect(used?.toSorted()).toEqual(Object.keys(properties).toSorted())
  expect(properties['--accent-light-rim']).toBe('#be123c')
})

it.each(['#f97316', '#facc15'])('fills buttons with %s itself, and darkens no text to rust or olive', (accent) => {
  const { light, dark } = accentShades(accent)
  expect([light.fill, dark.fill, dark.rim]).toEqual([accent, accent, expect.stringMatching(/^#f/)])
  expect(light).toMatchObject({ on: '#000000', rim: '#151d2e' })
})
