import { createHash } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { EventCover } from '#components/events/event-cover.tsx'
import {
  coverSpecOf,
  generatedCoverUrl,
  largestSeed,
  nextCoverSeed,
  parseCoverFileName,
} from '#domains/events/pictures/view'
import { coverColorCount, coverColors } from '#domains/events/pictures/view-colors'
import { distanceBetween, drawCover, layOutCover } from '#domains/events/pictures/view-generated-cover'

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at)
const anEvent = (title: string, seed = 9) => ({ title, cover: null, generatedCover: { accent: null, seed } })
const accents = ['#1a48bc', '#ffdd00', '#808080', '#000000', '#ffffff', '#be123c', '#00ff00']

it.each([
  ['Chat #04', '04'],
  ['Episode 128: Queues', '128'],
  ['Java 21', null],
  ['<script>', null],
])('finds the number of “%s”, and reads a table back from its address', (title, number) => {
  const table = coverSpecOf(anEvent(title))
  expect(table.number).toBe(number)
  expect(parseCoverFileName(generatedCoverUrl(table).split('/').at(-1) ?? '')).toEqual({ ...table, accent: '#1a48bc' })
})

it.each(['1a48bc-9', 'red-9.svg', '1a48bc-9-<b>.svg', '1a48bc-9-1234567.svg'])('draws no table for %s', (name) =>
  expect(parseCoverFileName(name)).toBeNull(),
)

it.each(accents)('has nine different colors for %s, the accent first, and draws each', (accent) => {
  const tops = upTo(coverColorCount).map((seed) => coverColors(accent, seed).background)
  expect(tops[0]).toBe(accent)
  expect(new Set(tops).size).toBe(coverColorCount)
  for (const seed of upTo(coverColorCount)) {
    const { contrasting: others, papers } = coverColors(accent, seed)
    expect(Math.min(others.length, papers.length)).toBeGreaterThan(0)
    expect(drawCover({ accent, seed, number: '1234' })).not.toMatch(/undefined|NaN/)
  }
})

it('lets no two things touch, and fills the square', () => {
  for (const seed of upTo(60)) {
    const number = [null, '7', '04', '128', '123456'][seed % 5] ?? null
    const things = layOutCover({ accent: null, seed, number }, coverColors(null, seed))
    const rooms = things.flatMap((one, at) => things.slice(0, at).map((other) => distanceBetween(one, other)))
    expect(Math.min(...rooms), `seed ${seed}`).toBeGreaterThan(0)
    expect(things.filter(({ x }) => Math.abs(x) < 200).length, `seed ${seed}`).toBeGreaterThan(3)
  }
})

it('reads the addresses of earlier releases', () => {
  expect(parseCoverFileName('1a48bc-9-04.svg')).toEqual({ accent: '#1a48bc', seed: 9, number: '04' })
})

it('has only blue backgrounds on a blue site', () => {
  for (const seed of upTo(coverColorCount)) {
    const [red = 0, green = 0, blue] = Buffer.from(coverColors('#1a48bc', seed).background.slice(1), 'hex')
    expect(blue).toBeGreaterThan(Math.max(red, green))
  }
})

it('keeps only the number, the cup and one note on a simple cover, in the same places', () => {
  const full = { accent: '#1a48bc', seed: 9, number: '04' }
  const simple = { ...full, simple: true }
  const colors = coverColors(null, 9)
  expect(layOutCover(simple, colors)).toEqual(layOutCover(full, colors).slice(0, 3))
  expect(parseCoverFileName(generatedCoverUrl(simple).split('/').at(-1) ?? '')).toEqual(simple)
})

it('shuffles to another color, also from the last seed', () => {
  for (const seed of [9, 17, largestSeed])
    expect(coverColors(null, nextCoverSeed(seed)).background).not.toBe(coverColors(null, seed).background)
  expect(nextCoverSeed(largestSeed)).toBe(1)
})

it('keeps its drawings, which browsers cache for good', () => {
  const drawings = upTo(12).map((seed) => drawCover({ accent: null, seed, number: '04' }))
  expect(createHash('sha256').update(drawings.join('')).digest('hex').slice(0, 16)).toBe('e10549a540e1be08')
})

it('adds at most 100 KB to a page with 24 covers', () => {
  const events = upTo(24).map((at) => anEvent(`Chat #${at}`, 1000 + at))
  const html = events.map((event) => renderToStaticMarkup(createElement(EventCover, { event, shape: 'card' }))).join('')
  const files = [html, ...events.map((event) => drawCover(coverSpecOf(event)))]
  expect(new Set(files).size).toBe(25)
  expect(files.reduce((sum, file) => sum + gzipSync(file).length, 0)).toBeLessThan(100_000)
})

it('shows a photo before an uploaded cover, and that before the table', () => {
  const picture = (url: string) => ({ url, alt: 'A cup', width: 40, height: 30 })
  const html = (props: object) =>
    renderToStaticMarkup(createElement(EventCover, { event: anEvent('Chat #4'), shape: 'square', ...props }))
  const event = { ...anEvent('Chat #4'), cover: picture('/pictures/cover') }
  expect(html({})).toContain('src="/covers/tables/full-1a48bc-9-4.svg"')
  expect(html({ event })).toMatch(/src="\/pictures\/cover"[^>]* alt="A cup"[^>]* class="event-cover-whole"/)
  expect(html({ event, photo: picture('/pictures/photo') })).not.toContain('/pictures/cover')
})
