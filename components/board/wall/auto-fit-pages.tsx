'use client'

import { type CSSProperties, type ReactNode, useLayoutEffect, useRef } from 'react'
import { cx } from '#components/ui/cx.ts'
import { t } from '#lib/translation/t'
import { findBestTextSize } from './find-best-text-size.ts'
import { type Paging, usePaging } from './use-paging.ts'

type Props = { heading?: ReactNode; className?: string; children: ReactNode }

/**
 * Fits text into its box by shrinking the font from `--largest` down to `--smallest`. If it still overflows, it is
 * split into pages that are shown in turn. All pages stay in the DOM for screen readers. Fitting takes up to eight
 * layouts, so changes inside an element with `data-fixed-size` skip it.
 */
export function AutoFitPages(props: Props): ReactNode {
  return <FittedPages {...props} paging={usePaging()} />
}

/** Like `AutoFitPages`, but the parent calls `usePaging`, so that it knows which page or slide is shown. */
export function FittedPages({ heading, className, children, paging }: Props & { paging: Paging }): ReactNode {
  const flow = useRef<HTMLDivElement>(null)
  const { page, pages, setPages } = paging
  useLayoutEffect(() => (flow.current ? refitTextOnChange(flow.current, setPages) : undefined), [setPages])
  return (
    <div className={cx('wall-pages', className)} style={{ '--page': page } as CSSProperties}>
      {heading ? (
        <div className="wall-pages-head">
          {heading}
          <p aria-hidden="true" className="wall-page-number">
            {pages > 1 ? t('Page {page} of {total}', { page: page + 1, total: pages }) : null}
          </p>
        </div>
      ) : null}
      <div className="wall-window">
        <div ref={flow} className="wall-flow">
          {children}
        </div>
      </div>
    </div>
  )
}

function mayChangeSize({ target }: MutationRecord): boolean {
  const element = target instanceof Element ? target : target.parentElement
  return !element?.closest('[data-fixed-size]')
}

function refitTextOnChange(flow: HTMLElement, onPages: (pages: number) => void): () => void {
  // CSS columns that don't fit overflow to the right of the box, so `scrollWidth` gives the page count.
  const pageCountAt = (fit: number): number => {
    flow.style.setProperty('--fit', String(fit))
    const { width } = flow.getBoundingClientRect()
    return width > 0 ? Math.max(1, Math.ceil((flow.scrollWidth - 2) / width)) : 1
  }
  const refit = () => onPages(pageCountAt(findBestTextSize(pageCountAt)))

  const space = new ResizeObserver(refit)
  const text = new MutationObserver((changes) => {
    if (changes.some(mayChangeSize)) refit()
  })
  space.observe(flow)
  text.observe(flow, { childList: true, characterData: true, subtree: true })
  document.fonts.addEventListener('loadingdone', refit)
  refit()
  return () => {
    space.disconnect()
    text.disconnect()
    document.fonts.removeEventListener('loadingdone', refit)
  }
}
