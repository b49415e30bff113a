import { usePathname, useRouter } from 'next/navigation'
import { useCallback, useEffect, useEffectEvent, useLayoutEffect, useRef, useState, useTransition } from 'react'
import { baseVersionFields } from '#components/ui/base-version-fields.ts'
import type { OnChange } from '#components/ui/prefetch/watch-own-changes.ts'
import { siteAnswers } from '#components/ui/refresh-while-online.ts'
import { ScrollPositions } from './scroll-positions.ts'

/** The state of the router's copies of earlier pages. One refresh discards them all. */
type Copies = 'current' | 'outdated' | 'discarded'

/** Makes Back and Forward show current data after a change. Returns the function that must hear of each change. */
export function useRefreshOnReturn(): OnChange {
  const router = useRouter()
  const shownPath = usePathname()
  const [isReturning, startReturning] = useTransition()
  const [positions] = useState(() => new ScrollPositions())
  const copies = useRef<Copies>('current')
  const unanswered = useRef(new Set<Promise<unknown>>())

  function refresh(): void {
    copies.current = 'discarded'
    router.refresh()
  }

  function refreshShownPage(): void {
    if (!showsEditForm()) refresh()
  }

  const handleReturn = useEffectEvent(({ state }: PopStateEvent) => {
    // A link to a fragment sends this event too, without a state.
    if (!state || copies.current === 'current' || !navigator.onLine) return
    if (location.pathname === shownPath && showsEditForm()) return

    positions.waitForPage()
    // React renders overlapping transitions together. So the old copy never appears, and no field starts from its values.
    startReturning(async () => {
      await afterOtherListeners()
      if (copies.current === 'outdated') refresh()
    })

    if (unanswered.current.size > 0) void Promise.all(unanswered.current).then(refreshShownPage, () => null)
  })

  // A page hears of no change while it is in the browser's back/forward cache.
  const handleRestored = useEffectEvent(async ({ persisted }: PageTransitionEvent) => {
    if (!persisted) return

    copies.current = 'outdated'
    if (await siteAnswers()) refreshShownPage()
  })

  useEffect(() => {
    const stop = new AbortController()
    // Before the router's listener, which would render its copy at once.
    addEventListener('popstate', handleReturn, { capture: true, signal: stop.signal })
    addEventListener('pageshow', (event) => void handleRestored(event), stop)
    addEventListener('scroll', () => positions.record(), stop)
    return () => stop.abort()
  }, [positions])

  // On a slow device, the page can arrive without a render in which `isReturning` was true. So the path counts too.
  useLayoutEffect(() => {
    if (!isReturning && shownPath === location.pathname) positions.restore()
  }, [isReturning, shownPath, positions])

  return useCallback((request) => {
    copies.current = 'outdated'
    if (!request) return

    const forget = () => unanswered.current.delete(request)
    unanswered.current.add(request)
    request.then(forget, forget)
  }, [])
}

/** A refresh would give such a form the new revision beside its old values, and Save would overwrite without asking. */
function showsEditForm(): boolean {
  return baseVersionFields.some((name) => document.getElementsByName(name).length > 0)
}

function afterOtherListeners(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve))
}
