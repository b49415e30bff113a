'use client'

import { useEffect, useEffectEvent, useState } from 'react'

/** How long each page shows, in ms. */
const pageMs = 12_000

/** Forward, back, or 0 to let the pages turn by themselves again. */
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
export type Place = { slide: number | undefined; page: number; held: boolean }

const start: Place = { slide: undefined, page: 0, held: false }

/** Where a key leads: through the pages of the overview or a slide, and from their end to the next slide. */
export function placeAfter(place: Place, step: Step, pages: number, slides: readonly number[]): Place {
  const { slide, page, held } = place
  if (step === 0) return slide === undefined ? { ...place, held: false } : start
  const next = page + step
  // The first press opens the first slide at once, whichever page the rotation has reached.
  const opensSlides = slides.length > 0 && step === 1 && (!held || next === pages)
  const leaves = slide === undefined ? opensSlides : next < 0 || next === pages
  if (!leaves) return { slide, page: (next + pages) % pages, held: true }
  return { slide: slides[slide === undefined ? 0 : slides.indexOf(slide) + step], page: 0, held: true }
}

export type Paging = Place & { pages: number; setPages(pages: number): void }

/**
 * Turns pages every few seconds, until a key holds them. `slides` are the ascending numbers of the topics or tables
 * that the keys show one at a time.
 */
export function usePaging(slides: readonly number[] = []): Paging {
  const [pages, setPages] = useState(1)
  const [{ slide: asked, page: reached, held }, setPlace] = useState(start)
  // If the topic on show is hidden or removed, the next one takes its place.
  const slide = asked === undefined ? undefined : slides.find((number) => number >= asked)
  const place = { slide, page: reached < pages ? reached : 0, held }
  const turn = useEffectEvent(() => setPlace({ ...place, page: (place.page + 1) % pages }))
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const step = stepByKey[event.key]
    if (step === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    if (step !== 0 && pages === 1 && slides.length === 0) return
    setPlace(placeAfter(place, step, pages, slides))
  })
  const rotates = pages > 1 && !held
  useEffect(() => {
    if (!rotates) return
    const timer = setInterval(turn, pageMs)
    return () => clearInterval(timer)
  }, [rotates])
  useEffect(() => {
    document.addEventListener('keydown', onKeyDown)
    return () => document.removeEventListener('keydown', onKeyDown)
  }, [])
  return { ...place, pages, setPages }
}
