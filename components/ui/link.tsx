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
export function Link(props: Props): ReactNode {
  const enter = () => prefetcher.enter(props.href)
  const leave = () => prefetcher.leave(props.href)

  return (
    <NextLink
      {...props}
      prefetch={false}
      onMouseEnter={both(props.onMouseEnter, enter)}
      onMouseLeave={both(props.onMouseLeave, leave)}
      onFocus={both(props.onFocus, enter)}
      onBlur={both(props.onBlur, leave)}
      onTouchStart={both(props.onTouchStart, enter)}
      onNavigate={leave}
    />
  )
}

/** A menu gives its links handlers of its own. */
function both<Event>(given: ((event: Event) => void) | undefined, ours: () => void): (event: Event) => void {
  return (event) => {
    given?.(event)
    ours()
  }
}
