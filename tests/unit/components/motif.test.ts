import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import { CountDots } from '#components/ui/count-dots-and-bar.tsx'
import { DotRing, layOutDotsOnRing } from '#components/ui/dot-ring.tsx'
import { TimerCup } from '#components/ui/timer-cup.tsx'

function count(html: string, part: string): number {
  return html.split(part).length - 1
}

describe('dots', () => {
  it('draws filled dots first, own ones leading, with an aria-label', () => {
    const html = renderToStaticMarkup(
      createElement(CountDots, { filled: 3, total: 5, own: 1, label: '3 of 5 seats taken' }),
    )
    expect(count(html, '<i')).toBe(5)
    expect(html).toContain('<i class="on own"></i><i class="on"></i><i class="on"></i><i></i><i></i>')
    expect(html).toContain('role="img" aria-label="3 of 5 seats taken"')
  })

  it('become one bar with "n of m" above 24', () => {
    const dots = renderToStaticMarkup(createElement(CountDots, { filled: 6, total: 24, label: 'x' }))
    const bar = renderToStaticMarkup(createElement(CountDots, { filled: 6, total: 25, label: 'x' }))
    expect(count(dots, '<i')).toBe(24)
    expect(count(bar, '<i')).toBe(0)
    expect(bar).toContain('6 of 25')
    expect(bar).toContain('width="24%"')
  })
})

describe('the ring', () => {
  it('goes clockwise from the handle', () => {
    const corners = layOutDotsOnRing(4).map(({ x, y }) => `${y > 100 ? 'bottom' : 'top'} ${x > 100 ? 'right' : 'left'}`)
    expect(corners).toEqual(['bottom right', 'bottom left', 'top left', 'top right'])
  })

  it.each([1, 2, 5, 7, 13, 24, 36, 48])('keeps %i dots clear of each other and of the handle', (total) => {
    const handle = { x: 171.6, y: 83.5, r: 16.1 }
    const circles = [handle, ...layOutDotsOnRing(total)]
    expect(circles).toHaveLength(total + 1)

    for (const [at, a] of circles.entries())
      for (const b of circles.slice(at + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(a.r + b.r)
  })

  it('has no dots for zero people, and an arc for many', () => {
    expect(renderToStaticMarkup(createElement(DotRing, { total: 0, filled: 0 }))).not.toContain('class="dot')
    const many = renderToStaticMarkup(createElement(DotRing, { total: 60, filled: 36 }))
    expect(many).toContain('stroke-dasharray="600 1000"')
  })
})

describe('the timer', () => {
  const draw = (fraction: number): string =>
    renderToStaticMarkup(createElement(TimerCup, { fraction, label: '3:06', text: '3:06 left', total: 3, filled: 2 }))

  it('says that it is paused, also with too many people for dots', () => {
    const props = { fraction: 1, label: '3:06', text: '3:06 left', total: 30, filled: 28, note: 'paused' }
    expect(renderToStaticMarkup(createElement(TimerCup, props))).toContain('>paused<')
  })

  it('shows the remaining coffee, and none at zero or later', () => {
    expect(draw(0.62)).toContain('stroke-dasharray="620 1000"')
    expect(draw(1.2)).toContain('stroke-dasharray="1000 1000"')
    expect(draw(0)).not.toContain('coffee-left')
    expect(draw(-1)).not.toContain('coffee-left')
  })

  it('has no style attribute, which the CSP would block', () => {
    expect(draw(0.5)).not.toContain('style=')
  })
})
