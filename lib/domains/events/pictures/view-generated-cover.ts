import { type CoverSpec, generatedCoverSize } from './view.ts'
import { type CoverColors, coverColors } from './view-colors.ts'
import {
  type CoverItem,
  cup,
  drawEventNumber,
  largeItems,
  mug,
  type SeededRandom,
  smallItems,
  stickyNote,
} from './view-cover-svg-drawings.ts'

// The origin is the center of the cover. Every crop shows the full height, and at least the central square.
const { width, height } = generatedCoverSize
const half = height / 2

/** The minimum distance between two items. */
const gap = 13

type Point = { x: number; y: number }
type PlacedItem = Point & { coverItem: CoverItem; scale: number; angle: number; radius: number; spine: Point[] }

/** Where an item may go: fully inside the central square (`whole`), partly inside it (`square`), or anywhere. */
type Zone = 'whole' | 'square' | 'anywhere'

function seededRandom(seed: number): SeededRandom {
  let count = 0
  const between = (min: number, max: number) => {
    count += 1
    let mixed = Math.imul(seed, 0x9e3779b1) + Math.imul(count, 0x632be5ab)
    for (const factor of [0x85ebca6b, 0xc2b2ae35]) mixed = Math.imul(mixed ^ (mixed >>> 15), factor)
    return min + (((mixed ^ (mixed >>> 16)) >>> 0) % (max - min + 1))
  }
  return { between, pick: <T>(from: readonly T[]) => from[between(0, from.length - 1)] as T }
}

function placeItem(coverItem: CoverItem, scale: number, x: number, y: number, angle: number): PlacedItem {
  const [radius, reach] = [coverItem.radius * scale, (coverItem.reach ?? 0) * scale]
  const [across, down] = [Math.cos((angle * Math.PI) / 180) * reach, Math.sin((angle * Math.PI) / 180) * reach]
  const steps = reach === 0 ? [0] : [-1, -0.5, 0, 0.5, 1]
  return {
    coverItem,
    scale,
    x,
    y,
    angle,
    radius,
    spine: steps.map((step) => ({ x: x + across * step, y: y + down * step })),
  }
}

/** The distance between two items; negative if they overlap. */
export function distanceBetween(one: PlacedItem, other: PlacedItem): number {
  let min = Number.POSITIVE_INFINITY
  for (const a of one.spine) for (const b of other.spine) min = Math.min(min, (a.x - b.x) ** 2 + (a.y - b.y) ** 2)
  return Math.sqrt(min) - one.radius - other.radius
}

/** Whether the item looks right in every crop of the cover. A crop may cut only a large item, and not just barely. */
function fitsCropEdges(one: PlacedItem, zone: Zone): boolean {
  const clears = (axis: 'x' | 'y', edge: number) => {
    const distances = one.spine.map((point) => Math.abs(point[axis]))
    const [inside, outside] = [edge + one.radius - Math.min(...distances), Math.max(...distances) + one.radius - edge]
    if (outside < -12) return true
    if (zone === 'anywhere' && axis === 'x' && inside < -2) return true
    return zone !== 'whole' && one.radius > 36 && outside > 20 && inside > 36
  }
  return clears('y', half) && clears('x', half) && clears('x', (half * 4) / 3)
}

/** Places a cover's items so that none touch. The important ones are placed first, in the central square. */
export function layOutCover({ seed, number, simple }: CoverSpec, colors: CoverColors): PlacedItem[] {
  const random = seededRandom(seed)
  const { between, pick } = random
  const placed: PlacedItem[] = []
  /** Picks the free spot nearest to the other items, so that gaps are even. Skips the item if none is free. */
  const add = (coverItem: CoverItem, zone: Zone, scale = 1) => {
    let best: { one: PlacedItem; room: number } | undefined
    const across = zone === 'anywhere' ? width / 2 : half - 10
    for (let tries = placed.length === 0 ? 400 : 160; tries > 0; tries -= 1) {
      const one = placeItem(
        coverItem,
        scale,
        between(-across, across),
        between(-half, half),
        between(-coverItem.maxRotation, coverItem.maxRotation),
      )
      if (!fitsCropEdges(one, zone)) continue
      const [nearest = gap, second = 0] = placed.map((other) => distanceBetween(one, other)).sort((a, b) => a - b)
      if (nearest >= gap && (!best || nearest + second < best.room)) best = { one, room: nearest + second }
    }
    if (best) placed.push(best.one)
  }
  const shuffled = <T>(list: readonly T[]) =>
    list
      .map((item) => ({ item, order: between(0, 9999) }))
      .sort((a, b) => a.order - b.order)
      .map(({ item }) => item)

  const [side, level] = [pick([-1, 1]), pick([-1, 1])]
  if (number) {
    const coverItem = drawEventNumber(number, colors)
    placed.push(
      placeItem(
        coverItem,
        1,
        Math.round(side * (half - 18 - coverItem.radius - (coverItem.reach ?? 0))),
        level * 134,
        0,
      ),
    )
  }
  const scale = between(110, 142) / 100
  const far = Math.floor(half - 16 - 80 * scale)
  placed.push(
    placeItem(cup(random, colors), scale, pick([-1, 1]) * between(far - 30, far), -level * between(far - 14, far), 0),
  )

  const [first, ...large] = shuffled(largeItems).map((draw) => draw(random, colors))
  add(stickyNote(random, colors), 'whole', 1.1)
  if (simple) return placed
  if (first) add(first, 'square', 1.1)
  add(pick([stickyNote, stickyNote, mug])(random, colors), 'square', 1.05)
  const rest = [
    cup(random, colors),
    ...large.slice(0, 3),
    stickyNote(random, colors),
    mug(random, colors),
    stickyNote(random, colors),
  ]
  for (const coverItem of rest) add(coverItem, 'anywhere', 1.05)
  for (const [at, draw] of shuffled(smallItems).entries()) add(draw(random, colors), at < 3 ? 'whole' : 'anywhere')
  return placed
}

const stripes = (step: number, thickness: number, angle: number) =>
  `<path d="M-600 0H600" stroke-width="1200" stroke-dasharray="${thickness} ${step - thickness}" transform="rotate(${angle})"/>`

/** The background pattern: plain, planks, tiles, gingham, stripes, a table runner, or a round tablecloth. */
function backgroundPatternOf({ between, pick }: SeededRandom): string {
  const angle = pick([-24, -12, 12, 24, 45])
  return pick([
    '',
    `<g opacity=".2">${stripes(84, 3, 90 + angle)}</g>`,
    `<g opacity=".16">${stripes(67, 3, angle)}${stripes(67, 3, 90 + angle)}</g>`,
    `<g opacity=".09">${stripes(76, 38, angle)}</g><g opacity=".09">${stripes(76, 38, 90 + angle)}</g>`,
    `<g opacity=".1">${stripes(44, 22, angle)}</g>`,
    `<g opacity=".16" transform="rotate(${angle})"><path d="M-600 0H600" stroke-width="190"/><path d="M-600-110H600M-600 110H600" stroke-width="7"/></g>`,
    `<circle cx="${between(-90, 90)}" cy="${pick([-70, 70])}" r="640" fill="none" stroke-width="780" opacity=".2"/>`,
  ])
}

/** The visible area for each use. A link preview has the central square on the right, and room for text on the left. */
const frames = {
  cover: { left: -width / 2, width, height, clearUntil: Number.NEGATIVE_INFINITY },
  preview: { left: -600, width: 800, height: 420, clearUntil: -half + 10 },
}

/** Draws a generated cover, a café table seen from above, as SVG. The same input always gives the same SVG. */
export function drawCover(spec: CoverSpec, use: keyof typeof frames = 'cover'): string {
  const { left, width, height, clearUntil } = frames[use]
  const colors = coverColors(spec.accent, spec.seed)
  const placed = layOutCover(spec, colors).filter(({ x }) => x > clearUntil)
  const at = ({ x, y, angle, scale }: PlacedItem, offset: number, inner: string) =>
    `<g transform="translate(${x + offset} ${y + Math.round(offset * 1.3)}) rotate(${angle}) scale(${scale})">${inner}</g>`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="${left} ${-height / 2} ${width} ${height}">`,
    `<rect x="-600" y="-600" width="1200" height="1200" fill="${colors.background}"/>`,
    spec.simple ? '' : `<g stroke="${colors.shade}">${backgroundPatternOf(seededRandom(-spec.seed))}</g>`,
    '<g stroke-linecap="round" stroke-linejoin="round">',
    `<g fill="${colors.shade}" color="${colors.shade}" opacity=".42">`,
    ...placed.map((one) => at(one, one.coverItem.height, one.coverItem.outline)),
    '</g>',
    ...placed.map((one) => at(one, 0, one.coverItem.body)),
    '</g></svg>',
  ].join('')
}
