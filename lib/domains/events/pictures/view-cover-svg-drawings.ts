import type { CoverColors } from './view-colors.ts'

// The items on a generated cover, as SVG. Each is drawn around the origin, for a cover that is 400 units high.

export type SeededRandom = { between: (min: number, max: number) => number; pick: <T>(from: readonly T[]) => T }

export type CoverItem = {
  /** The item's bounds, for layout: a circle with this radius, stretched by `reach` to the left and to the right. */
  radius: number
  reach?: number
  /** The item's maximum rotation, in degrees. */
  maxRotation: number
  /** The item's shape without a color, for its shadow. */
  outline: string
  /** The shadow's length. */
  height: number
  body: string
}

type DrawItem = (random: SeededRandom, colors: CoverColors) => CoverItem

const [white, china, dent, ink, steel] = ['#fff', '#f8f6f1', '#e7e2d8', '#222a40', '#cfd6e0']
const [coffee, crema, milk, crust, baked] = ['#47281a', '#b97a45', '#fbeedb', '#e9a650', '#c47a2e']

const fillAttribute = (color?: string) => (color ? ` fill="${color}"` : '')
const disc = (r: number, color?: string, x = 0, y = 0) =>
  `<circle cx="${x}" cy="${y}" r="${r}"${fillAttribute(color)}/>`
const box = (x: number, y: number, width: number, height: number, round: number, color?: string) =>
  `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="${round}"${fillAttribute(color)}/>`
const shape = (path: string, color?: string) => `<path d="${path}"${fillAttribute(color)}/>`
const line = (path: string, color: string, width: number) =>
  `<path d="${path}" fill="none" stroke="${color}" stroke-width="${width}"/>`
const ring = (r: number, color: string, width: number, x = 0) =>
  `<circle cx="${x}" r="${r}" fill="none" stroke="${color}" stroke-width="${width}"/>`
const transformed = (transform: string, inner: string) => `<g transform="${transform}">${inner}</g>`
const repeat = (count: number, draw: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => draw(at)).join('')
const repeatInCircle = (count: number, draw: (at: number) => string) =>
  repeat(count, (at) => transformed(`rotate(${Math.round((at * 360) / count)})`, draw(at)))

const heart = 'M0 24C-36 0-26-24-11-23C-5-23-1-19 0-14C1-19 5-23 11-23C26-24 36 0 0 24Z'
const leaves = (at: number) =>
  line(`M${-22 + at * 5} ${6 - at * 9}q${22 - at * 5} ${24 - at * 5} ${44 - at * 10} 0`, milk, 5.5)
const gleam = (color: string) => line('M-28-8A29 29 0 0 1-6-28', color, 4.5)
const latte = disc(41, '#96592d') + disc(36, crema)

/** The drinks that a cup can hold, each with a radius of 41. */
const drinks = [
  disc(41, crema) + disc(38.5, coffee) + gleam(crema),
  disc(41, crema) + disc(38.5, coffee) + gleam(crema) + disc(3.5, crema, 22, 21) + disc(2.2, crema, 28, 13),
  latte + shape(heart, milk),
  latte + repeat(3, leaves) + disc(5.5, milk, 0, -20) + line('M0-18V28', milk, 2.5),
  latte + line('M0 0a5 5 0 0 1 9 3a11 11 0 0 1-21 0a17 17 0 0 1 32-10a23 23 0 0 1-20 32', milk, 5),
  disc(41, '#b8501c') +
    disc(37, '#d9772a') +
    gleam('#f3b56b') +
    transformed(
      'translate(9 9)',
      disc(19, '#ffd84d') + disc(16, '#fff6cf') + repeatInCircle(6, () => shape('M0-3L-6-13Q0-16 6-13Z', '#ffd84d')),
    ),
]

const handle = box(44, -10, 36, 20, 10)

export const cup: DrawItem = ({ between, pick }, { rim, contrasting: others }) => {
  const turn = `rotate(${between(0, 359)})`
  const saucer = pick([
    disc(76, china) + disc(62, dent),
    disc(76, china) + ring(71, rim, 2.5) + disc(60, dent),
    disc(76, china) + repeatInCircle(14, (at) => disc(3.2, at < 9 ? rim : dent, 66)),
    `${disc(76, pick(others))}<circle r="63" opacity=".1"/>`,
  ])
  const inner = `<g opacity=".14" transform="translate(3 4)">${disc(53)}${transformed(turn, handle)}</g>`
  const vessel = `<g fill="${white}" stroke="#d9d2c4" stroke-width="1.5">${transformed(turn, handle)}${disc(53)}</g>`
  const body = saucer + inner + vessel + ring(50.5, rim, 5) + pick(drinks)
  return { radius: 80, maxRotation: 20, height: 7, outline: disc(76), body }
}

export const mug: DrawItem = ({ between, pick }, { contrasting: others }) => {
  const outline = transformed(`rotate(${between(-40, 40) + pick([0, 180])})`, handle) + disc(53)
  const body = `<g fill="${pick([white, pick(others)])}">${outline}</g>${disc(46, dent)}${pick(drinks)}`
  const small = (inner: string) => transformed('scale(.82)', inner)
  return { radius: 60, maxRotation: 10, height: 9, outline: small(outline), body: small(body) }
}

export const stickyNote: DrawItem = ({ between, pick }, { papers }) => {
  const outline = shape('M-44-44H44V30L30 44H-44Z')
  const words = repeat(3, (at) => `M-31 ${-26 + at * 14}h${between(at === 2 ? 18 : 44, at === 2 ? 38 : 62)}`)
  const boxes = `M-31-29h18v15h-18zM13-29h18v15h-18zM-9-4h18v14h-18zM-13-22H13M22-14L9 2`
  const question = 'M-10-22c0-14 22-14 22-1c0 10-11 9-11 19M1 8v.1'
  const drawing = pick([
    line(words, ink, 4),
    line(words, ink, 4),
    line(words, ink, 4),
    line(boxes, ink, 3),
    line(question, ink, 5.5),
  ])
  const dots = pick(['#e4502e', '#1f4fc9', '#12806d'])
  const votes = repeat(between(1, 4), (at) => disc(5.2, dots, -27 + at * 13.5, between(27, 30)))
  const body = `<g fill="${pick(papers)}">${outline}</g><path d="M44 30H30V44Z" opacity=".16"/><g opacity=".7">${drawing}</g>${votes}`
  return { radius: 56, maxRotation: 16, height: 4, outline, body }
}

const onPlate = (food: string): CoverItem => ({
  radius: 68,
  maxRotation: 180,
  height: 6,
  outline: disc(68),
  body: disc(68, china) + ring(55, dent, 2.5) + food,
})

const croissant: DrawItem = () => {
  const roll = (angle: number, width: number, length: number, color: string) =>
    `<ellipse cy="-34" rx="${width}" ry="${length}" fill="${color}" stroke="${baked}" stroke-width="2" transform="rotate(${angle})"/>`
  const pair = (angle: number, width: number, length: number, color: string) =>
    roll(angle, width, length, color) + roll(-angle, width, length, color)
  const rolls =
    pair(88, 14, 9, '#d98f3d') + pair(60, 14, 16, '#e09a45') + pair(31, 15, 22, crust) + roll(0, 16, 27, '#f2b866')
  return onPlate(transformed('translate(0 22)', rolls) + disc(2, baked, -6, 34) + disc(1.5, baked, 6, 28))
}

const donut: DrawItem = ({ between, pick }) => {
  const icing = pick(['#ff9db8', '#5b3220'])
  const sprinkle = (at: number) =>
    line(`M${at % 2 ? 22 : 31} 0l${between(-3, 3)} 5`, [white, '#ffe27a', '#7fd6e8'][at % 3] ?? white, 3)
  return onPlate(
    ring(29, crust, 34) +
      ring(27, icing, 22) +
      repeatInCircle(9, () => disc(10, icing, 31)) +
      repeatInCircle(15, sprinkle),
  )
}

const bun: DrawItem = () =>
  onPlate(
    disc(44, baked) +
      disc(41, crust) +
      line('M1 0a5 5 0 0 0-10-1a12 12 0 0 0 23 4a20 20 0 0 0-38-10a28 28 0 0 0 52 22a35 35 0 0 0 2-32', '#8a4a22', 4.5),
  )

const cake: DrawItem = () =>
  onPlate(
    shape('M-12 46L-44-26Q-12-46 20-26Z', '#5b3220') +
      line('M-39-26Q-12-41 15-26', milk, 9) +
      disc(8, '#e0364a', -12, -12) +
      disc(2, white, -15, -15) +
      line('M36 30V-6M30-24v12q6 10 12 0v-12M36-24v14', '#9aa5b5', 3.2),
  )

const cookie: DrawItem = ({ between }) => ({
  radius: 30,
  maxRotation: 180,
  height: 4,
  outline: disc(30),
  body:
    disc(30, '#d99a52') +
    disc(26, '#e9b470') +
    disc(4, coffee, -2, 1) +
    repeatInCircle(6, () => disc(between(3, 4), coffee, between(14, 20), between(-3, 3))),
})

const plant: DrawItem = () => {
  const leaf = (color?: string) => shape('M0 0C-20-18-16-44 0-60C16-44 20-18 0 0Z', color)
  const rosette = (scale: number, angle: number, color: string) =>
    transformed(
      `scale(${scale}) rotate(${angle})`,
      repeatInCircle(7, () => leaf(color)),
    )
  const body =
    disc(48, china) +
    disc(41, coffee) +
    rosette(1, 0, '#1d6b47') +
    rosette(0.74, 26, '#3f9d63') +
    rosette(0.48, 0, '#83cf88') +
    rosette(0.22, 26, '#cdeeb0')
  return { radius: 60, maxRotation: 180, height: 9, outline: disc(48) + repeatInCircle(7, () => leaf()), body }
}

const notebook: DrawItem = ({ between, pick }, { contrasting: others }) => {
  const words = repeat(4, (at) => `M-78 ${-36 + at * 16}h${between(36, 62)}`)
  const sketch = pick([
    'M18-38V22H80M24 12L40-8L54 2L76-30',
    'M18-38h24v18H18zM56-38h24v18H56zM37 8h24v18H37zM42-29H56M30-20L44 8M68-20L54 8',
    'M18-32l5 5l9-11M42-32H78M18-8l5 5l9-11M42-8H70M19 10h12v12H19zM42 16H76',
  ])
  const color = pick(others)
  const pages = box(-92, -58, 184, 116, 5, '#fffaf0') + box(0, -58, 7, 116, 0, dent)
  const body = `${box(-98, -63, 196, 126, 9, color)}${pages}<g opacity=".6">${line(words, ink, 3.5)}</g>${line(sketch, ink, 3)}${line('M-78 36h30', color, 7)}`
  return { radius: 78, reach: 40, maxRotation: 18, height: 6, outline: box(-98, -63, 196, 126, 9), body }
}

const timer: DrawItem = ({ between }) => {
  const left = `<circle r="19" fill="none" stroke="#ffc53d" stroke-width="7" stroke-dasharray="${between(40, 95)} 200"/>`
  const screen =
    transformed('translate(14)', ring(19, '#414b68', 7) + left) + line('M-24-16v32M-36-10v20', '#8791ad', 4)
  return {
    radius: 38,
    reach: 30,
    maxRotation: 180,
    height: 5,
    outline: box(-62, -33, 124, 66, 13),
    body: box(-62, -33, 124, 66, 13, steel) + box(-59, -30, 118, 60, 10, ink) + screen,
  }
}

const teapot: DrawItem = (_, { rim }) => {
  const outline = disc(52) + shape('M44-17L80-7Q86 0 80 7L44 17Z') + box(-84, -8, 44, 16, 8)
  const body = `<g fill="${china}">${outline}</g>${ring(49, dent, 2)}${disc(4, coffee, 76)}${disc(30, white)}${ring(30, rim, 4.5)}${disc(9, dent, 2, 2)}${disc(8, rim)}`
  return { radius: 54, reach: 32, maxRotation: 180, height: 10, outline, body }
}

const glasses: DrawItem = (_, { ink: color }) => {
  const frame =
    ring(20, color, 4.5, -26) + ring(20, color, 4.5, 26) + line('M-7-4q7-7 14 0M-46-4h-7M46-4h7', color, 4.5)
  const lenses = `<g opacity=".28">${disc(20, white, -26)}${disc(20, white, 26)}</g>`
  return {
    radius: 24,
    reach: 32,
    maxRotation: 40,
    height: 4,
    outline: frame.replaceAll(` stroke="${color}"`, ' stroke="currentColor"'),
    body: lenses + frame + line('M-37-3l9-9M15-3l9-9', white, 2.5),
  }
}

const marker: DrawItem = ({ pick }, { contrasting: others }) => {
  const color = pick(others)
  const body =
    box(-56, -8, 112, 16, 6, china) +
    box(-56, -6, 9, 12, 3, color) +
    box(18, -9, 40, 18, 6, color) +
    line('M26 0H48', white, 3) +
    line('M-34 0H0', dent, 4)
  return { radius: 10, reach: 48, maxRotation: 180, height: 4, outline: box(-56, -9, 114, 18, 6), body }
}

const pencil: DrawItem = () => {
  const body =
    box(-58, -6, 20, 12, 4, '#ff9db8') +
    box(-48, -6, 9, 12, 0, steel) +
    box(-40, -6, 80, 12, 0, '#ffd24d') +
    box(-40, 2, 80, 4, 0, '#e9a62b') +
    shape('M40-6L60 0L40 6Z', milk) +
    shape('M53-2.2L61 0L53 2.2Z', ink)
  return { radius: 8, reach: 52, maxRotation: 180, height: 3, outline: shape('M-57-6H40L60 0L40 6H-57Z'), body }
}

const spoon: DrawItem = () => {
  const outline = `<ellipse cx="32" rx="18" ry="12"/>${shape('M18-2.5L-44-5a5 5 0 0 0 0 10L18 2.5Z')}`
  const body = `<g fill="#eef1f6">${outline}</g><ellipse cx="33" rx="13" ry="8" fill="${steel}"/>`
  return { radius: 13, reach: 38, maxRotation: 180, height: 3, outline, body }
}

const sugar: DrawItem = () => {
  const cubes = (color?: string) =>
    box(-21, -14, 18, 18, 3, color) + transformed('rotate(28)', box(4, -8, 18, 18, 3, color))
  return { radius: 24, maxRotation: 180, height: 4, outline: cubes(), body: cubes(white) }
}

const beans: DrawItem = () => {
  const three = (bean: string) => repeatInCircle(3, (at) => transformed(`translate(13) rotate(${40 + at * 35})`, bean))
  const bean = (color?: string) => `<ellipse rx="9.5" ry="7"${fillAttribute(color)}/>`
  return {
    radius: 23,
    maxRotation: 180,
    height: 2,
    outline: three(bean()),
    body: three(bean('#6b3c22') + line('M-8 0q4-3 8 0t8 0', '#d9a06a', 1.5)),
  }
}

/** A strip of voting stickers, some of them used. */
const stickers: DrawItem = ({ between, pick }, { contrasting: others }) => {
  const [used, color] = [between(1, 3), pick(others)]
  const dots = repeat(5, (at) => disc(6, at < used ? dent : color, -32 + at * 16))
  return {
    radius: 14,
    reach: 32,
    maxRotation: 60,
    height: 2,
    outline: box(-44, -12, 88, 24, 3),
    body: box(-44, -12, 88, 24, 3, white) + dots,
  }
}

/** A coffee ring left by a cup. */
const stain: DrawItem = (_, { shade }) => ({
  radius: 35,
  maxRotation: 180,
  height: 0,
  outline: '',
  body: `<g opacity=".3">${line('M30-8A31 31 0 1 1 18-25', shade, 4.5)}${line('M-30 14A33 33 0 0 0 20 27', shade, 2.5)}</g>`,
})

export const largeItems: readonly DrawItem[] = [croissant, donut, bun, cake, plant, notebook, timer, teapot]
export const smallItems: readonly DrawItem[] = [cookie, glasses, marker, pencil, spoon, sugar, beans, stickers, stain]

/** Digits as strokes, 36 wide and 60 high. An SVG file in an `img` cannot load the site's fonts. */
const digits = [
  'M18 0C6 0 0 11 0 30S6 60 18 60S36 49 36 30S30 0 18 0Z',
  'M4 12L22 0V60',
  'M1 13C4-5 35-5 35 16C35 32 4 40 1 60H36',
  'M2 9C9-5 34-2 34 14C34 24 25 28 16 28C27 28 36 33 36 44C36 63 6 65 0 49',
  'M17 0L-1 43H38M28 24V60',
  'M33 0H6L3 28C16 18 36 23 36 41C36 63 7 65 0 50',
  'M31 4C14-7 0 6 0 34C0 52 7 60 18 60S36 52 36 42S29 24 19 24S1 30 0 38',
  'M0 0H36C24 16 15 36 13 60',
  'M18 28C-3 26-3 0 18 0S39 26 18 28C-6 30-6 60 18 60S42 30 18 28Z',
  'M5 56C22 67 36 54 36 26C36 8 29 0 18 0S0 8 0 18S7 36 17 36S35 30 36 22',
]

export function drawEventNumber(number: string, { ink: color }: CoverColors): CoverItem {
  const width = 52 + number.length * 55 - 19
  const scale = Math.min(1.05, 230 / width)
  const signs = repeat(number.length, (at) =>
    transformed(`translate(${52 + at * 55})`, line(digits[Number(number[at])] ?? '', color, 13.5)),
  )
  const hash = line('M12 20L6 62M29 20L23 62M1 33H35M-1 49H33', color, 7.5)
  const body = transformed(`scale(${scale.toFixed(2)}) translate(${-width / 2} -30)`, hash + signs)
  const radius = 46 * scale
  return { radius, reach: (width * scale) / 2 + 16 - radius, maxRotation: 0, height: 0, outline: '', body }
}
