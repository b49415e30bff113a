'use client'

import { useEffect, useEffectEvent, useState } from 'react'

/** How long each page shows, in ms. */
const pageMs = 12_000

/** What a key does: 1 goes forward, -1 goes back, and 0 lets the pages turn automatically again. */
type Step = 1 | -1 | 0

/** Presenters' clickers send PageDown and PageUp. */
const stepByKey: Record<string, Step> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
  Escape: 0,
}

/** `slide` is the one topic or table that is shown, or undefined for the overview. `held` stops the rotation. */
export type PagingPosition = { slide: number | undefined; page: number; held: boolean }

const start: PagingPosition = { slide: undefined, page: 0, held: false }

/** The position after a key press. Keys step through the current pages, and from the last page to the next slide. */
export function positionAfter(
  position: PagingPosition,
  step: Step,
  pages: number,
  slides: readonly number[],
): PagingPosition {
  const { slide, page, held } = position
  if (step === 0) return slide === undefined ? { ...position, held: false } : start
  const next = page + step
  // The first press opens the first slide at once, whichever page the rotation has reached.
  const opensSlides = slides.length > 0 && step === 1 && (!held || next === pages)
  const leaves = slide === undefined ? opensSlides : next < 0 || next === pages
  if (!leaves) return { slide, page: (next + pages) % pages, held: true }
  return { slide: slides[slide === undefined ? 0 : slides.indexOf(slide) + step], page: 0, held: true }
}

/** The nearest position that still exists. The next slide replaces a missing slide, and the last page a missing page. */
export function positionWithin(
  { slide, page, held }: PagingPosition,
  pages: number,
  slides: readonly number[],
): PagingPosition {
  const nearest = slide === undefined ? undefined : slides.find((number) => number >= slide)
  return { slide: nearest, page: nearest === slide ? Math.min(page, pages - 1) : 0, held }
}

export type Paging = PagingPosition & { pages: number; setPages(pages: number): void }

/**
 * Turns pages every few seconds, until someone turns them by key. `slides` are the ascending numbers of the topics or tables
 * that the keys show one at a time.
 */
export function usePaging(slides: readonly number[] = []): Paging {
  const [pages, setPages] = useState(1)
  const [stored, setPosition] = useState(start)
  const position = positionWithin(stored, pages, slides)
  // Store the new position, or the wall would jump back when the missing slide or page returns.
  if (position.slide !== stored.slide || position.page !== stored.page) setPosition(position)
  const turn = useEffectEvent(() => setPosition({ ...position, page: (position.page + 1) % pages }))
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const step = stepByKey[event.key]
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    if (step !== 0 && pages === 1 && slides.length === 0) return
    setPosition(positionAfter(position, step, pages, slides))
  })
  const rotates = pages > 1 && !position.held
  useEffect(() => {
    if (!rotates) return
    const timer = setInterval(turn, pageMs)
    return () => clearInterval(timer)
  }, [rotates])
  useEffect(() => {
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [])
  return { ...position, pages, setPages }
}
