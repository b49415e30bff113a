'use client'

// biome-ignore lint/style/noRestrictedImports: this is the component that all other files use
import NextLink from 'next/link'
import type { ComponentProps, ReactNode } from 'react'
import { prefetcher } from '#components/ui/prefetch/prefetching.tsx'

type Props = Omit<ComponentProps<typeof NextLink>, 'href' | 'prefetch' | 'onNavigate'> & { href: string }

/**
 * Every link that changes the page without a full load. It may fetch its page on hover, focus and touch. Next's own
 * prefetching is off: it would make the server render a page for each link that scrolls into view.
 */
export function Link({ href, onMouseEnter, onFocus, onTouchStart, ...rest }: Props): ReactNode {
  function withPrefetch<Event>(handler: ((event: Event) => void) | undefined): (event: Event) => void {
    return (event) => {
      handler?.(event)
      prefetcher.prefetch(href)
    }
  }

  return (
    <NextLink
      {...rest}
      href={href}
      prefetch={false}
      onMouseEnter={withPrefetch(onMouseEnter)}
      onFocus={withPrefetch(onFocus)}
      onTouchStart={withPrefetch(onTouchStart)}
      onNavigate={() => prefetcher.cancel()}
    />
  )
}
